<h1>${web_title}</h1>
