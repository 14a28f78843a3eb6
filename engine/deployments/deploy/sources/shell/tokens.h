#pragma once

// Splits a shell script into unexpanded words and operators.

#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::shell {

struct ShellToken {
    /// Whether a token is a word or a shell operator. The operators are ";" (also used for a newline), "&&", "||", "|",
    /// "&", ";;", "(" and ")".
    enum class Kind { Word, Operator };

    Kind kind = Kind::Word;
    /// The token's source text. A word keeps its quotes and unexpanded variables, but line continuations are removed.
    std::string text;
    int line = 0, column = 0;

    bool isOperator(std::string_view op) const { return kind == Kind::Operator && text == op; }
    bool isWord(std::string_view word) const { return kind == Kind::Word && text == word; }
};

/// Tokenizes `script`, omitting comments, redirections and here-documents.
std::vector<ShellToken> readTokens(std::string_view script);

} // namespace halab::deploy::shell
