#pragma once

// The tokens of both formats and what their lexers share. The lexers follow the state machines of
// Prometheus 2.42 (model/textparse/promlex.l, openmetricslex.l) rule by rule, with the habits
// that these have: a state machine does not step back, so a rule that is begun and not finished
// is an invalid token, and NUL bytes are stepped over in label values, HELP texts and comments.

#include "base/result.h"
#include "exposition/characters.h"
#include "exposition/rules.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace halab::exposition {

enum class Token {
    Invalid, Eof, Linebreak, Whitespace, Help, Type, Unit, EofWord, Text, Comment, MetricName, BraceOpen, BraceClose,
    LabelName, LabelValue, Comma, Equal, Timestamp, Value, QuotedName
};

/// As messages name it: INVALID, MNAME, BCLOSE …
std::string_view tokenName(Token token);

/// Go's strconv.ParseFloat without hexadecimal floats and underscores, as both parsers read numbers.
Result<double> parseNumber(std::string_view text);

class Lexer {
public:
    virtual ~Lexer() = default;
    Lexer(const Lexer&) = delete;
    Lexer& operator=(const Lexer&) = delete;

    virtual Token next() = 0;
    /// The next one that is no blank.
    Token nextWord();

    /// Where the next token begins.
    std::size_t at() const { return m_at; }
    void moveTo(std::size_t at) { m_at = at; }
    /// The text of the last token.
    std::string_view buffer() const { return view(m_start, m_at); }
    std::size_t start() const { return m_start; }
    std::string_view view(std::size_t from, std::size_t to) const { return m_text.substr(from, to - from); }

    enum class State { Init, Comment, Meta1, Meta2, Labels, LabelValue, Value, Timestamp, Exemplar, ExemplarValue, ExemplarTimestamp };
    /// Behind a value that was read without the lexer.
    void enter(State state) { m_state = state; }

    /// Errors show the text from here on.
    void beginEntry() { m_entry = m_at; }
    /// EXPECTED, got "TOKEN"; by later rules also the token's text, and where it stands.
    std::unexpected<Error> unexpected(std::string_view expected, Token got) const;
    /// The message; by later rules with what was being read.
    std::unexpected<Error> fault(std::string message) const;
    /// parseNumber() with such an error.
    Result<double> number(std::string_view text) const;

protected:
    /// `ending` stands behind the text: a line break, or nothing.
    Lexer(std::string_view text, bool hasFinalLinebreak, ParserVersion rules)
        : m_text(text), m_size(text.size() + (hasFinalLinebreak ? 1 : 0)), m_rules(rules)
    {
    }

    bool isAtEnd() const { return m_at >= m_size; }
    char current() const { return m_at < m_text.size() ? m_text[m_at] : m_at < m_size ? '\n' : '\0'; }
    /// Steps on and gives what stands there; NUL at the end.
    char advance()
    {
        ++m_at;
        if (m_state == State::LabelValue || m_state == State::Meta2 || m_state == State::Comment)
            while (m_at < m_text.size() && m_text[m_at] == '\0')
                ++m_at;
        return current();
    }
    /// The token at hand ends behind the character at hand.
    Token take(Token token, State next)
    {
        advance();
        m_state = next;
        return token;
    }
    // Step over a name whose first character is at hand.
    Token takeMetricName(State next);
    Token takeLabelName();
    /// Steps over a word of one line; false where another character stands.
    bool takeWord(std::string_view word);
    /// A quoted text whose opening quote is at hand.
    Token takeQuoted(Token token, bool withLinebreaks, State next);
    bool knowsQuotedNames() const { return m_rules != ParserVersion::V2_42; }

    std::string_view m_text;
    std::size_t m_size;
    ParserVersion m_rules;
    std::size_t m_at = 0, m_start = 0, m_entry = 0;
    State m_state = State::Init;

private:
    std::string quoted(std::size_t from, std::size_t to) const;
};

class TextLexer : public Lexer {
public:
    explicit TextLexer(std::string_view text, ParserVersion rules = ParserVersion::V2_42) : Lexer(text, true, rules) {}
    Token next() override;

private:
    Token initial();
    Token comment();
    Token restOfComment();
    Token metaText();
    Token inLabels();
    Token whitespace();
};

class OpenMetricsLexer : public Lexer {
public:
    explicit OpenMetricsLexer(std::string_view text, ParserVersion rules = ParserVersion::V2_42) : Lexer(text, false, rules) {}
    Token next() override;
    /// What stands where the last token broke off, as its message shows it (a byte as a code point).
    std::string offender() const;

private:
    Token initial();
    Token comment();
    Token metaText();
    bool mayQuoteNames() const;
    Token labelsOrExemplar(State afterBrace, State afterEqual);
    Token timestamp();
    /// A blank and what follows it up to a blank or line break.
    Token takeField(Token token, State next);
};

} // namespace halab::exposition
