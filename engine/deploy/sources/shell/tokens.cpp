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

    std::vector<Token> read()
    {
        while (m_at < m_script.size())
            step();
        endWord();
        add(";");
        return std::move(m_tokens);
    }

private:
    char at(std::size_t index) const { return index < m_script.size() ? m_script[index] : '\0'; }

    void advance(std::size_t count)
    {
        for (const char c : m_script.substr(m_at, count)) {
            m_column += (static_cast<unsigned char>(c) & 0xC0U) != 0x80U ? 1 : 0; // characters, not bytes
            if (c != '\n')
                continue;
            ++m_line;
            m_column = 1;
        }
        m_at = std::min(m_at + count, m_script.size());
    }

    /// Consumes `count` bytes and appends them to the current word.
    void take(std::size_t count)
    {
        if (!m_isInWord)
            m_word = {.kind = Token::Kind::Word, .text = {}, .line = m_line, .column = m_column};
        m_isInWord = true;
        m_word.text += m_script.substr(m_at, count);
        advance(count);
    }

    void endWord()
    {
        if (m_isInWord && !std::exchange(m_isTargetNext, false))
            m_tokens.push_back(std::move(m_word));
        m_isInWord = false;
    }

    void add(std::string_view op)
    {
        m_tokens.push_back(
            {.kind = Token::Kind::Operator, .text = std::string(op), .line = m_line, .column = m_column});
    }

    void step()
    {
        const char c = at(m_at);
        const char next = at(m_at + 1);
        if (c == '\\' && next == '\n') {
            advance(2);
        } else if (c == '\\') {
            take(2);
        } else if (c == '\'' || c == '"' || c == '`') {
            take(quotedSize(m_at));
        } else if (c == '$' && (next == '(' || next == '{')) {
            take(1 + bracketSize(m_at + 1));
        } else if (c == ' ' || c == '\t' || c == '\r') {
            endWord();
            advance(1);
        } else if (c == '#' && !m_isInWord) {
            advance(std::min(m_script.find('\n', m_at), m_script.size()) - m_at);
        } else if (c == '\n') {
            endWord();
            add(";");
            advance(1);
            skipHereDocuments();
        } else if (c == '<' || c == '>') {
            redirection();
        } else if (c == '(' && m_isInWord && m_word.text.ends_with('=')) {
            take(bracketSize(m_at)); // an array
        } else if (std::string_view(";&|()").find(c) != std::string_view::npos) {
            endWord();
            const bool isDouble = c == next && c != '(' && c != ')';
            add(m_script.substr(m_at, isDouble ? 2 : 1));
            advance(isDouble ? 2 : 1);
        } else {
            take(1);
        }
    }

    /// Returns the length of the quoted string that starts at `from`, including both quotes.
    std::size_t quotedSize(std::size_t from) const
    {
        const char quote = at(from);
        std::size_t end = from + 1;
        while (end < m_script.size() && m_script[end] != quote) {
            if (quote != '\'' && m_script[end] == '\\')
                ++end;
            else if (quote == '"' && m_script[end] == '$' && at(end + 1) == '(')
                end += bracketSize(end + 1);
            ++end;
        }
        return std::min(end + 1, m_script.size()) - from;
    }

    /// Returns the length of the bracketed text that starts at `from`, including both brackets.
    std::size_t bracketSize(std::size_t from) const
    {
        const char open = at(from);
        const char close = open == '(' ? ')' : '}';
        int depth = 0;
        for (std::size_t i = from; i < m_script.size(); ++i) {
            const char c = m_script[i];
            if (c == '\\') {
                ++i;
            } else if (c == '\'' || (c == '"' && m_quoteDepth < quotesMax)) {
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
    void redirection()
    {
        if (m_isInWord && std::ranges::all_of(m_word.text, [](char c) { return c >= '0' && c <= '9'; }))
            m_isInWord = false;
        endWord();
        const bool isHere = m_script.substr(m_at).starts_with("<<") && !m_script.substr(m_at).starts_with("<<<");
        while (std::string_view("<>&|-").find(at(m_at)) != std::string_view::npos && at(m_at) != '\0')
            advance(1);
        if (!isHere) {
            m_isTargetNext = true;
            return;
        }
        advance(std::min(m_script.find_first_not_of(" \t", m_at), m_script.size()) - m_at);
        const auto end = std::min(m_script.find_first_of(" \t\r\n;|&)", m_at), m_script.size());
        std::string word(m_script.substr(m_at, end - m_at));
        std::erase_if(word, [](char c) { return c == '\'' || c == '"' || c == '\\'; });
        m_hereEnds.push_back(std::move(word));
        advance(end - m_at);
    }

    void skipHereDocuments()
    {
        for (const std::string& end : std::exchange(m_hereEnds, {}))
            while (m_at < m_script.size()) {
                auto line = m_script.substr(m_at, m_script.find('\n', m_at) - m_at);
                advance(line.size() + 1);
                line.remove_prefix(std::min(line.find_first_not_of('\t'), line.size()));
                if (line == end)
                    break;
            }
    }

    static constexpr int quotesMax = 20; ///< Limits recursion in nested quotes: "$("$("…

    std::string_view m_script;
    std::size_t m_at = 0;
    int m_line = 1, m_column = 1;
    std::vector<Token> m_tokens;
    Token m_word;
    bool m_isInWord = false;
    bool m_isTargetNext = false; ///< True if the next word is the target of a redirection and must be dropped.
    /// Delimiters of the here-documents that start on the next line.
    std::vector<std::string> m_hereEnds;
    mutable int m_quoteDepth = 0;
};

} // namespace

std::vector<Token> readTokens(std::string_view script) { return Lexer(script).read(); }

} // namespace halab::deploy::shell
