#include "deploy/sources/shell/tokens.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::shell {

namespace {

class Lexer {
public:
    explicit Lexer(std::string_view script)
        : m_script(script)
    {
    }

    std::vector<ShellToken> read()
    {
        while (m_offset < m_script.size())
            scanNext();
        endWord();
        addOperator(";");
        return std::move(m_tokens);
    }

private:
    char charAt(std::size_t index) const { return index < m_script.size() ? m_script[index] : '\0'; }

    void advance(std::size_t count)
    {
        for (const char c : m_script.substr(m_offset, count)) {
            m_column += (static_cast<unsigned char>(c) & 0xC0U) != 0x80U ? 1 : 0; // characters, not bytes
            if (c != '\n')
                continue;
            ++m_line;
            m_column = 1;
        }
        m_offset = std::min(m_offset + count, m_script.size());
    }

    /// Consumes `count` bytes and appends them to the current word.
    void appendToWord(std::size_t count)
    {
        if (!m_isInWord)
            m_word = {.kind = ShellToken::Kind::Word, .text = {}, .line = m_line, .column = m_column};
        m_isInWord = true;
        m_word.text += m_script.substr(m_offset, count);
        advance(count);
    }

    void endWord()
    {
        if (m_isInWord && !std::exchange(m_isTargetNext, false))
            m_tokens.push_back(std::move(m_word));
        m_isInWord = false;
    }

    void addOperator(std::string_view op)
    {
        m_tokens.push_back(
            {.kind = ShellToken::Kind::Operator, .text = std::string(op), .line = m_line, .column = m_column});
    }

    void scanNext()
    {
        const char c = charAt(m_offset);
        const char next = charAt(m_offset + 1);
        if (c == '\\' && next == '\n') {
            advance(2);
        } else if (c == '\\') {
            appendToWord(2);
        } else if (c == '\'' || c == '"' || c == '`') {
            appendToWord(quotedSize(m_offset));
        } else if (c == '$' && (next == '(' || next == '{')) {
            appendToWord(1 + bracketSize(m_offset + 1));
        } else if (c == ' ' || c == '\t' || c == '\r') {
            endWord();
            advance(1);
        } else if (c == '#' && !m_isInWord) {
            advance(std::min(m_script.find('\n', m_offset), m_script.size()) - m_offset);
        } else if (c == '\n') {
            endWord();
            addOperator(";");
            advance(1);
            skipHereDocuments();
        } else if (c == '<' || c == '>') {
            skipRedirection();
        } else if (c == '(' && m_isInWord && m_word.text.ends_with('=')) {
            appendToWord(bracketSize(m_offset)); // an array
        } else if (std::string_view(";&|()").contains(c)) {
            endWord();
            const bool isDouble = c == next && c != '(' && c != ')';
            addOperator(m_script.substr(m_offset, isDouble ? 2 : 1));
            advance(isDouble ? 2 : 1);
        } else {
            appendToWord(1);
        }
    }

    /// Returns the length of the quoted string that starts at `from`, including both quotes.
    std::size_t quotedSize(std::size_t from) const
    {
        const char quote = charAt(from);
        std::size_t end = from + 1;
        while (end < m_script.size() && m_script[end] != quote) {
            if (quote != '\'' && m_script[end] == '\\')
                ++end;
            else if (quote == '"' && m_script[end] == '$' && charAt(end + 1) == '(')
                end += bracketSize(end + 1);
            ++end;
        }
        return std::min(end + 1, m_script.size()) - from;
    }

    /// Returns the length of the bracketed text that starts at `from`, including both brackets.
    std::size_t bracketSize(std::size_t from) const
    {
        const char open = charAt(from);
        const char close = open == '(' ? ')' : '}';
        int depth = 0;
        for (std::size_t i = from; i < m_script.size(); ++i) {
            const char c = m_script[i];
            if (c == '\\') {
                ++i;
            } else if (c == '\'' || (c == '"' && m_quoteDepth < quoteDepthMax)) {
                ++m_quoteDepth;
                i += quotedSize(i) - 1;
                --m_quoteDepth;
            } else {
                depth += c == open ? 1 : 0;
                depth -= c == close ? 1 : 0;
                if (depth == 0)
                    return i + 1 - from;
            }
        }
        return m_script.size() - from;
    }

    /// Skips a redirection such as "2>&1", "> file" or "<<EOF".
    void skipRedirection()
    {
        if (m_isInWord && std::ranges::all_of(m_word.text, [](char c) { return c >= '0' && c <= '9'; }))
            m_isInWord = false;
        endWord();
        const bool isHereDocument =
            m_script.substr(m_offset).starts_with("<<") && !m_script.substr(m_offset).starts_with("<<<");
        while (std::string_view("<>&|-").contains(charAt(m_offset)) && charAt(m_offset) != '\0')
            advance(1);
        if (!isHereDocument) {
            m_isTargetNext = true;
            return;
        }
        advance(std::min(m_script.find_first_not_of(" \t", m_offset), m_script.size()) - m_offset);
        const auto end = std::min(m_script.find_first_of(" \t\r\n;|&)", m_offset), m_script.size());
        std::string word(m_script.substr(m_offset, end - m_offset));
        std::erase_if(word, [](char c) { return c == '\'' || c == '"' || c == '\\'; });
        m_hereDocumentDelimiters.push_back(std::move(word));
        advance(end - m_offset);
    }

    void skipHereDocuments()
    {
        for (const std::string& end : std::exchange(m_hereDocumentDelimiters, {}))
            while (m_offset < m_script.size()) {
                auto line = m_script.substr(m_offset, m_script.find('\n', m_offset) - m_offset);
                advance(line.size() + 1);
                line.remove_prefix(std::min(line.find_first_not_of('\t'), line.size()));
                if (line == end)
                    break;
            }
    }

    static constexpr int quoteDepthMax = 20; ///< Limits recursion in nested quotes: "$("$("…

    std::string_view m_script;
    std::size_t m_offset = 0;
    int m_line = 1, m_column = 1;
    std::vector<ShellToken> m_tokens;
    ShellToken m_word;
    bool m_isInWord = false;
    bool m_isTargetNext = false; ///< True if the next word is the target of a redirection and must be dropped.
    /// Delimiters of the here-documents that start on the next line.
    std::vector<std::string> m_hereDocumentDelimiters;
    mutable int m_quoteDepth = 0;
};

} // namespace

std::vector<ShellToken> readTokens(std::string_view script) { return Lexer(script).read(); }

} // namespace halab::deploy::shell
