-- the schema of the second week
CREATE TABLE students (
  id INT AUTO_INCREMENT PRIMARY KEY,
  name VARCHAR(30),
  grade INTT
);
