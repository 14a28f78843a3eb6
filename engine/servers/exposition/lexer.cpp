#include "exposition/lexer.h"

#include "base/ascii.h"
#include "base/gotext.h"

#include <algorithm>

namespace halab::exposition {

namespace {

    constexpr std::size_t shownMax = 2000; ///< ours: bytes of a page in an error

} // namespace

std::string_view tokenName(Token token)
{
    switch (token) {
    case Token::Invalid: return "INVALID";
    case Token::Eof: return "EOF";
    case Token::Linebreak: return "LINEBREAK";
    case Token::Whitespace: return "WHITESPACE";
    case Token::Help: return "HELP";
    case Token::Type: return "TYPE";
    case Token::Unit: return "UNIT";
    case Token::EofWord: return "EOFWORD";
    case Token::Text: return "TEXT";
    case Token::Comment: return "COMMENT";
    case Token::MetricName: return "MNAME";
    case Token::BraceOpen: return "BOPEN";
    case Token::BraceClose: return "BCLOSE";
    case Token::LabelName: return "LNAME";
    case Token::LabelValue: return "LVALUE";
    case Token::Comma: return "COMMA";
    case Token::Equal: return "EQUAL";
    case Token::Timestamp: return "TIMESTAMP";
    case Token::Value: return "VALUE";
    case Token::QuotedName: return "QSTRING";
    }
    return "INVALID";
}

Result<double> parseNumber(std::string_view text)
{
    if (text.find_first_of("pP_") != std::string_view::npos)
        return fail(ErrorKind::InvalidInput, "unsupported character in float");
    return goParseFloat(text);
}

Token Lexer::nextWord()
{
    Token token = next();
    while (token == Token::Whitespace)
        token = next();
    return token;
}

std::string Lexer::quoted(std::size_t from, std::size_t to) const
{
    const std::size_t end = std::min(to, from + shownMax);
    std::string text;
    if (from < m_text.size())
        text = m_text.substr(from, end - from);
    if (end > m_text.size())
        text += '\n'; // the one that the text format adds
    return goQuote(text);
}

std::unexpected<Error> Lexer::unexpected(std::string_view expected, Token got) const
{
    const std::string name = "\"" + std::string(tokenName(got)) + "\"";
    if (m_rules == ParserVersion::V2_42)
        return fail(ErrorKind::InvalidInput, std::string(expected) + ", got " + name);
    const std::size_t end = std::min(m_at + 1, m_size);
    return fail(ErrorKind::InvalidInput,
        std::string(expected) + ", got " + quoted(m_start, end) + " (" + name + ") while parsing: " + quoted(m_entry, end));
}

std::unexpected<Error> Lexer::fault(std::string message) const
{
    if (m_rules != ParserVersion::V2_42)
        message += " while parsing: " + quoted(m_entry, m_at);
    return fail(ErrorKind::InvalidInput, std::move(message));
}

Result<double> Lexer::number(std::string_view text) const
{
    auto value = parseNumber(text);
    if (!value)
        return fault(value.error().message);
    return value;
}

Token Lexer::takeMetricName(State next)
{
    while (isMetricPart(advance())) { }
    m_state = next;
    return Token::MetricName;
}

Token Lexer::takeLabelName()
{
    while (isLabelPart(advance())) { }
    return Token::LabelName;
}

bool Lexer::takeWord(std::string_view word)
{
    char c = current();
    for (const char wanted : word) {
        if (c != wanted || isAtEnd())
            return false;
        c = advance();
    }
    return true;
}

Token Lexer::takeQuoted(Token token, bool withLinebreaks, State next)
{
    while (true) {
        char c = advance();
        if (c == '"')
            return take(token, next);
        const bool isEscape = c == '\\';
        if (isEscape)
            c = advance();
        if (c == '\0' || (c == '\n' && (isEscape || !withLinebreaks)))
            return Token::Invalid;
    }
}

// Text 0.0.4

Token TextLexer::next()
{
    if (isAtEnd())
        return Token::Eof;
    m_start = m_at;
    const char c = current();
    if (m_state == State::Init)
        return initial();
    if (m_state == State::Meta2)
        return metaText();
    if (isBlank(c))
        return whitespace();
    switch (m_state) {
    case State::Comment:
        return comment();
    case State::Meta1:
        if (c == '"' && knowsQuotedNames())
            return takeQuoted(Token::MetricName, true, State::Meta2);
        return isMetricStart(c) ? takeMetricName(State::Meta2) : Token::Invalid;
    case State::Labels:
        return inLabels();
    case State::LabelValue:
        return c == '"' ? takeQuoted(Token::LabelValue, true, State::Labels) : Token::Invalid;
    case State::Value:
        if (c == '{')
            return take(Token::BraceOpen, State::Labels);
        if (c == '\n' || c == '\0')
            return Token::Invalid;
        for (char v = c; v != '{' && !isBlank(v) && v != '\n' && v != '\0';)
            v = advance();
        m_state = State::Timestamp;
        return Token::Value;
    case State::Timestamp:
        if (c == '\n')
            return take(Token::Linebreak, State::Init);
        if (!isAsciiDigit(c))
            return Token::Invalid;
        while (isAsciiDigit(advance())) { }
        return Token::Timestamp;
    default:
        return Token::Invalid;
    }
}

Token TextLexer::whitespace()
{
    while (isBlank(advance())) { }
    return Token::Whitespace;
}

Token TextLexer::initial()
{
    const char c = current();
    if (isMetricStart(c))
        return takeMetricName(State::Value);
    if (isBlank(c))
        return whitespace();
    if (c == '{' && knowsQuotedNames())
        return take(Token::BraceOpen, State::Labels);
    switch (c) {
    case '\0': // the page ends here, and nobody complains
        return take(Token::Eof, State::Init);
    case '\n':
        return take(Token::Linebreak, State::Init);
    case '#':
        if (!isBlank(advance()))
            return restOfComment();
        while (isBlank(advance())) { }
        m_state = State::Comment;
        return comment();
    default:
        return Token::Invalid;
    }
}

Token TextLexer::comment()
{
    const char c = current();
    if ((c == 'H' && takeWord("HELP")) || (c == 'T' && takeWord("TYPE"))) {
        if (isBlank(current())) {
            while (isBlank(advance())) { }
            m_state = State::Meta1;
            return c == 'H' ? Token::Help : Token::Type;
        }
    }
    return restOfComment();
}

Token TextLexer::restOfComment()
{
    for (char c = current();; c = advance()) {
        if (c == '\0')
            return Token::Eof;
        if (c == '\n') {
            m_state = State::Init;
            return Token::Comment;
        }
    }
}

/// Nothing but blanks is whitespace and not yet the text, which is then empty.
Token TextLexer::metaText()
{
    char c = current();
    while (isBlank(c))
        c = advance();
    if (c != '\n' && c != '\0')
        m_at = std::min(m_text.find('\n', m_at), m_text.size());
    else if (m_at > m_start)
        return Token::Whitespace;
    m_state = State::Init;
    return Token::Text;
}

Token TextLexer::inLabels()
{
    const char c = current();
    if (isLabelStart(c))
        return takeLabelName();
    if (c == '"' && knowsQuotedNames())
        return takeQuoted(Token::QuotedName, true, State::Labels);
    switch (c) {
    case '}': return take(Token::BraceClose, State::Value);
    case '=': return take(Token::Equal, State::LabelValue);
    case ',': return take(Token::Comma, State::Labels);
    default: return Token::Invalid;
    }
}

// OpenMetrics 1.0

Token OpenMetricsLexer::next()
{
    if (isAtEnd())
        return Token::Eof;
    m_start = m_at;
    const char c = current();
    switch (m_state) {
    case State::Init:
        return initial();
    case State::Comment:
        return comment();
    case State::Meta1:
        if (c == '"' && knowsQuotedNames())
            return takeQuoted(Token::MetricName, true, State::Meta2);
        return isMetricStart(c) ? takeMetricName(State::Meta2) : Token::Invalid;
    case State::Meta2:
        return metaText();
    case State::Labels:
        return labelsOrExemplar(State::Value, State::LabelValue);
    case State::LabelValue:
        return c == '"' ? takeQuoted(Token::LabelValue, false, State::Labels) : Token::Invalid;
    case State::Value:
        return c == '{' ? take(Token::BraceOpen, State::Labels) : takeField(Token::Value, State::Timestamp);
    case State::Timestamp:
        return timestamp();
    case State::Exemplar:
        return labelsOrExemplar(State::ExemplarValue, State::ExemplarValue);
    case State::ExemplarValue:
        return c == '"' ? takeQuoted(Token::LabelValue, false, State::Exemplar) : takeField(Token::Value, State::ExemplarTimestamp);
    case State::ExemplarTimestamp:
        return c == '\n' ? take(Token::Linebreak, State::Init) : takeField(Token::Timestamp, State::ExemplarTimestamp);
    }
    return Token::Invalid;
}

std::string OpenMetricsLexer::offender() const
{
    const auto byte = static_cast<unsigned char>(isAtEnd() ? ' ' : current());
    if (byte < 0x80)
        return std::string(1, static_cast<char>(byte));
    return {static_cast<char>(0xC0 | byte >> 6), static_cast<char>(0x80 | (byte & 0x3F))};
}

Token OpenMetricsLexer::initial()
{
    const char c = current();
    if (isMetricStart(c))
        return takeMetricName(State::Value);
    if (c == '{' && knowsQuotedNames())
        return take(Token::BraceOpen, State::Labels);
    if (c != '#' || advance() != ' ')
        return Token::Invalid;
    advance();
    m_state = State::Comment;
    return comment();
}

Token OpenMetricsLexer::comment()
{
    switch (current()) {
    case 'H':
        if (!takeWord("HELP "))
            return Token::Invalid;
        m_state = State::Meta1;
        return Token::Help;
    case 'T':
        if (!takeWord("TYPE "))
            return Token::Invalid;
        m_state = State::Meta1;
        return Token::Type;
    case 'U':
        if (!takeWord("UNIT "))
            return Token::Invalid;
        m_state = State::Meta1;
        return Token::Unit;
    case 'E':
        if (!takeWord("EOF"))
            return Token::Invalid;
        if (current() == '\n' && !isAtEnd())
            advance();
        m_state = State::Init;
        return Token::EofWord;
    default:
        return Token::Invalid;
    }
}

Token OpenMetricsLexer::metaText()
{
    char c = current();
    if (c != ' ')
        return Token::Invalid;
    while (c != '\n') {
        c = advance();
        if (c == '\0')
            return Token::Invalid;
    }
    return take(Token::Text, State::Init);
}

bool OpenMetricsLexer::mayQuoteNames() const
{
    return m_state == State::Exemplar ? m_rules >= ParserVersion::V3 : knowsQuotedNames();
}

Token OpenMetricsLexer::labelsOrExemplar(State afterBrace, State afterEqual)
{
    const char c = current();
    if (isLabelStart(c))
        return takeLabelName();
    if (c == '"' && mayQuoteNames())
        return takeQuoted(Token::QuotedName, m_state == State::Labels, m_state);
    switch (c) {
    case '}': return take(Token::BraceClose, afterBrace);
    case '=': return take(Token::Equal, afterEqual);
    case ',': return take(Token::Comma, m_state);
    default: return Token::Invalid;
    }
}

Token OpenMetricsLexer::timestamp()
{
    const char c = current();
    if (c == '\n')
        return take(Token::Linebreak, State::Init);
    const std::string_view rest = m_text.substr(m_at);
    if (!rest.starts_with(" # "))
        return takeField(Token::Timestamp, State::Timestamp);
    // A machine that has read this far expects an exemplar.
    advance();
    advance();
    if (advance() != '{')
        return Token::Invalid;
    return take(Token::Comment, State::Exemplar);
}

Token OpenMetricsLexer::takeField(Token token, State next)
{
    const auto isPart = [](char c) { return c != ' ' && c != '\n' && c != '\0'; };
    if (current() != ' ' || !isPart(advance()))
        return Token::Invalid;
    while (isPart(advance())) { }
    m_state = next;
    return token;
}

} // namespace halab::exposition
