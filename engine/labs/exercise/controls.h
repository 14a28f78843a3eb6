#pragma once

namespace halab::lab {

/// How the student operates a lab. It decides whether the lab's texts name clicks or commands.
enum class Controls { Window, Terminal };

} // namespace halab::lab
