#include "exposition/text_parser.h"

#include "base/gotext.h"
#include "model/sample.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace halab::exposition {

Result<EntryKind> TextParser::next()
{
    beginEntry();
    m_lexer.beginEntry();
    std::size_t at = m_lexer.at();
    const std::size_t start = at;
    if (readPlainSeries(at)) {
        if (at - start > entryBytesMax)
            return fail(ErrorKind::Limit, "entry too long");
        m_lexer.moveTo(at);
        if (m_body[at] == '\n') {
            m_lexer.moveTo(at + 1);
            return EntryKind::Series;
        }
        m_lexer.enter(Lexer::State::Timestamp);
        return readTimestamp();
    }
    auto kind = readEntry(start);
    // Blanks lines in front are a part of no entry.
    if (kind && m_series.size() + m_text.size() > entryBytesMax)
        return fail(ErrorKind::Limit, "entry too long");
    return kind;
}

Result<EntryKind> TextParser::readEntry(std::size_t start)
{
    m_series = m_text = {};
    Token token = m_lexer.nextWord();
    while (token == Token::Linebreak) {
        start = m_lexer.at();
        m_lexer.beginEntry();
        token = m_lexer.nextWord();
    }
    switch (token) {
    case Token::Eof:
        m_lexer.moveTo(m_body.size() + 1); // also where a NUL byte ended it before
        return EntryKind::End;
    case Token::Help:
        return readMeta(EntryKind::Help, "HELP");
    case Token::Type:
        return readMeta(EntryKind::Type, "TYPE");
    case Token::Comment:
        m_text = m_lexer.buffer();
        if (token = m_lexer.nextWord(); token != Token::Linebreak)
            return m_lexer.unexpected("linebreak expected after comment", token);
        return EntryKind::Comment;
    case Token::MetricName:
        return readSeries(start);
    case Token::BraceOpen:
        return readNameless(start);
    default:
        if (m_rules != ParserVersion::V2_42)
            return m_lexer.unexpected("expected a valid start token", token);
        return fail(ErrorKind::InvalidInput, "\"" + std::string(tokenName(token)) + "\" is not a valid start token");
    }
}

Result<EntryKind> TextParser::readMeta(EntryKind kind, std::string_view word)
{
    if (const Token token = m_lexer.nextWord(); token != Token::MetricName)
        return m_lexer.unexpected("expected metric name after " + std::string(word), token);
    setFamily(m_lexer.buffer());
    if (const Token token = m_lexer.nextWord(); token != Token::Text)
        return fail(ErrorKind::InvalidInput,
            "expected text in " + std::string(word) + ", got "
                + (m_rules == ParserVersion::V2_42 ? goQuote(tokenName(token)) : std::string(tokenName(token))));
    m_text = m_lexer.buffer();
    m_text.remove_prefix(std::min<std::size_t>(m_text.size(), 1)); // whatever separates it
    constexpr std::string_view types[] = {"counter", "gauge", "histogram", "summary", "untyped"};
    if (kind == EntryKind::Type && std::find(std::begin(types), std::end(types), m_text) == std::end(types))
        return fail(ErrorKind::InvalidInput, "invalid metric type " + goQuote(m_text));
    if (kind == EntryKind::Help && !isValidUtf8(m_text))
        return fail(ErrorKind::InvalidInput, badHelpText());
    if (kind == EntryKind::Type)
        setType(m_text);
    if (const Token token = m_lexer.nextWord(); token != Token::Linebreak)
        return m_lexer.unexpected("linebreak expected after metadata", token);
    return kind;
}

Result<EntryKind> TextParser::readSeries(std::size_t start)
{
    // Blanks in front belong to the name; the scrape then refuses it.
    m_series = m_lexer.view(start, m_lexer.at());
    setName(m_series);
    Token token = m_lexer.nextWord();
    if (token == Token::BraceOpen) {
        HALAB_TRY(m_rules == ParserVersion::V2_42 ? readLabels() : readBraces(m_lexer, m_labels, false));
        m_series = m_lexer.view(start, m_lexer.at());
        token = m_lexer.nextWord();
    }
    return readValue(token);
}

/// Its name stands between the braces.
Result<EntryKind> TextParser::readNameless(std::size_t start)
{
    HALAB_TRY(readBraces(m_lexer, m_labels, false));
    m_series = m_lexer.view(start, m_lexer.at());
    const Token token = m_lexer.nextWord();
    if (!m_isNamed)
        return m_lexer.fault("metric name not set");
    return readValue(token);
}

Result<EntryKind> TextParser::readValue(Token token)
{
    if (token != Token::Value)
        return m_lexer.unexpected("expected value after metric", token);
    const auto value = m_lexer.number(m_lexer.buffer());
    HALAB_TRY(value);
    m_value = std::isnan(*value) ? model::normalNaN() : *value;
    return readTimestamp();
}

Status TextParser::readLabels()
{
    Token token = m_lexer.nextWord();
    while (token != Token::BraceClose) {
        if (token != Token::LabelName)
            return m_lexer.unexpected("expected label name", token);
        const auto name = m_lexer.buffer();
        if (token = m_lexer.nextWord(); token != Token::Equal)
            return m_lexer.unexpected("expected equal", token);
        if (token = m_lexer.nextWord(); token != Token::LabelValue)
            return m_lexer.unexpected("expected label value", token);
        HALAB_TRY(addLabel(m_labels, name, m_lexer.view(m_lexer.start() + 1, m_lexer.at() - 1)));
        // A comma may be missing, and one may stand at the end.
        token = m_lexer.nextWord();
        if (token == Token::Comma)
            token = m_lexer.nextWord();
    }
    return {};
}

Result<EntryKind> TextParser::readTimestamp()
{
    Token token = m_lexer.nextWord();
    if (token == Token::Linebreak)
        return EntryKind::Series;
    if (token != Token::Timestamp)
        return m_lexer.unexpected("expected timestamp or new record", token);
    const auto text = m_lexer.buffer();
    std::int64_t value = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), value).ec != std::errc{})
        return m_lexer.fault("strconv.ParseInt: parsing " + goQuote(text) + ": value out of range");
    m_timestamp = value;
    if (token = m_lexer.nextWord(); token != Token::Linebreak)
        return m_lexer.unexpected("expected next entry after timestamp", token);
    return EntryKind::Series;
}

} // namespace halab::exposition
