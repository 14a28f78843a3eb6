#pragma once

// Finds passwords that no name announces: in connection strings, and in the options of well-known commands.

#include "redact/text_range.h"

#include <string_view>

namespace halab::redact {

/// Returns the password that `word` introduces, or an empty range. `word` is the user in "user:password@tcp(db:3306)",
/// or the option in "curl -u user:password" and "mysql -ppassword". The result may start within `word`.
TextRange findEmbeddedPassword(std::string_view text, TextRange word);

} // namespace halab::redact
