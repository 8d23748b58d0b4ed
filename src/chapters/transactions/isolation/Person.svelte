<!-- The outline of a doctor, inside an SVG. It is 24 units wide, and spans 35 to 68 vertically. -->
<circle cy="42" r="7" />
<path d="M-12 68v-6a10 10 0 0 1 10-10h4a10 10 0 0 1 10 10v6z" />
