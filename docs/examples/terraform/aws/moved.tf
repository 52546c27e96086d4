# A state without generations has its control planes by index. They are generation 1.

moved {
  from = aws_instance.control_plane[0]
  to   = aws_instance.control_plane["1-1"]
}

moved {
  from = aws_instance.control_plane[1]
  to   = aws_instance.control_plane["1-2"]
}

moved {
  from = aws_instance.control_plane[2]
  to   = aws_instance.control_plane["1-3"]
}

moved {
  from = aws_instance.control_plane[3]
  to   = aws_instance.control_plane["1-4"]
}

moved {
  from = aws_instance.control_plane[4]
  to   = aws_instance.control_plane["1-5"]
}

moved {
  from = aws_instance.control_plane[5]
  to   = aws_instance.control_plane["1-6"]
}

moved {
  from = aws_instance.control_plane[6]
  to   = aws_instance.control_plane["1-7"]
}

moved {
  from = aws_lb_target_group_attachment.api[0]
  to   = aws_lb_target_group_attachment.api["1-1"]
}

moved {
  from = aws_lb_target_group_attachment.api[1]
  to   = aws_lb_target_group_attachment.api["1-2"]
}

moved {
  from = aws_lb_target_group_attachment.api[2]
  to   = aws_lb_target_group_attachment.api["1-3"]
}

moved {
  from = aws_lb_target_group_attachment.api[3]
  to   = aws_lb_target_group_attachment.api["1-4"]
}

moved {
  from = aws_lb_target_group_attachment.api[4]
  to   = aws_lb_target_group_attachment.api["1-5"]
}

moved {
  from = aws_lb_target_group_attachment.api[5]
  to   = aws_lb_target_group_attachment.api["1-6"]
}

moved {
  from = aws_lb_target_group_attachment.api[6]
  to   = aws_lb_target_group_attachment.api["1-7"]
}
