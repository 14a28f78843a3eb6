#include "exposition/openmetrics_parser.h"

#include "base/gotext.h"
#include "model/sample.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace halab::exposition {

namespace {

    /// As Go converts on the originals' machines: what does not fit is the smallest number.
    std::int64_t toMilliseconds(double seconds)
    {
        const double milliseconds = seconds * 1000;
        constexpr double limit = 9223372036854775808.0;
        if (milliseconds >= -limit && milliseconds < limit)
            return static_cast<std::int64_t>(milliseconds);
        return std::numeric_limits<std::int64_t>::min();
    }

    std::unexpected<Error> noEof() { return fail(ErrorKind::InvalidInput, "data does not end with # EOF"); }

} // namespace

Result<EntryKind> OpenMetricsParser::next()
{
    beginEntry();
    m_lexer.beginEntry();
    std::size_t at = m_lexer.at();
    const std::size_t start = at;
    const auto kind = [&]() -> Result<EntryKind> {
        if (!readPlainSeries(at))
            return readEntry();
        if (readPlainRest(at)) {
            m_lexer.moveTo(at + 1);
            return EntryKind::Series;
        }
        m_hasExemplar = false;
        m_timestamp.reset();
        m_lexer.moveTo(at);
        m_lexer.enter(Lexer::State::Timestamp);
        return readRest();
    }();
    if (m_lexer.at() - start > entryBytesMax)
        return fail(ErrorKind::Limit, "entry too long");
    return kind;
}

Result<EntryKind> OpenMetricsParser::readEntry()
{
    const std::size_t start = m_lexer.at();
    switch (const Token token = m_lexer.next(); token) {
    case Token::EofWord:
        if (m_lexer.next() != Token::Eof)
            return fail(ErrorKind::InvalidInput, "unexpected data after # EOF");
        m_lexer.moveTo(start); // a further call says the same
        return EntryKind::End;
    case Token::Eof:
        return noEof();
    case Token::Help:
        return readMeta(EntryKind::Help, "HELP");
    case Token::Type:
        return readMeta(EntryKind::Type, "TYPE");
    case Token::Unit:
        return readMeta(EntryKind::Unit, "UNIT");
    case Token::MetricName:
        return readSeries(start);
    case Token::BraceOpen:
        return readNameless(start);
    default:
        if (m_rules != ParserVersion::V2_42)
            return m_lexer.unexpected("expected a valid start token", token);
        return fail(ErrorKind::InvalidInput,
            "\"" + std::string(tokenName(token)) + "\" " + goQuote(m_lexer.offender()) + " is not a valid start token");
    }
}

Result<EntryKind> OpenMetricsParser::readMeta(EntryKind kind, std::string_view word)
{
    if (const Token token = m_lexer.next(); token != Token::MetricName)
        return m_lexer.unexpected("expected metric name after " + std::string(word), token);
    setFamily(m_lexer.buffer());
    if (m_lexer.next() != Token::Text)
        return fail(ErrorKind::InvalidInput, "expected text in " + std::string(word));
    m_text = m_lexer.view(m_lexer.start() + 1, m_lexer.at() - 1); // between the blank and the line break
    HALAB_TRY(checkMeta(kind));
    if (kind == EntryKind::Type)
        setType(m_text);
    return kind;
}

Status OpenMetricsParser::checkMeta(EntryKind kind) const
{
    constexpr std::string_view types[]
        = {"counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset", "unknown"};
    if (kind == EntryKind::Type && std::find(std::begin(types), std::end(types), m_text) == std::end(types))
        return fail(ErrorKind::InvalidInput, "invalid metric type " + goQuote(m_text));
    if (kind == EntryKind::Help && !isValidUtf8(m_text))
        return fail(ErrorKind::InvalidInput, badHelpText());
    const bool isSuffix = m_name.size() > m_text.size() && m_name.ends_with(m_text)
        && m_name[m_name.size() - m_text.size() - 1] == '_';
    if (kind == EntryKind::Unit && !m_text.empty() && !isSuffix)
        return fail(ErrorKind::InvalidInput,
            "unit " + (m_rules == ParserVersion::V2_42 ? "" : goQuote(m_text) + " ") + "not a suffix of metric " + goQuote(m_name));
    return {};
}

Result<EntryKind> OpenMetricsParser::readSeries(std::size_t start)
{
    m_series = m_lexer.view(start, m_lexer.at());
    setName(m_series);
    Token token = m_lexer.next();
    if (token == Token::BraceOpen) {
        HALAB_TRY(readLabels(m_labels, false));
        m_series = m_lexer.view(start, m_lexer.at());
        token = m_lexer.next();
    }
    const auto value = readValue(token, "metric");
    HALAB_TRY(value);
    m_value = *value;
    return readRest();
}

/// Its name stands between the braces.
Result<EntryKind> OpenMetricsParser::readNameless(std::size_t start)
{
    HALAB_TRY(readBraces(m_lexer, m_labels, false));
    m_series = m_lexer.view(start, m_lexer.at());
    const Token token = m_lexer.next();
    if (!m_isNamed)
        return m_lexer.fault("metric name not set");
    const auto value = readValue(token, "metric");
    HALAB_TRY(value);
    m_value = *value;
    return readRest();
}

Status OpenMetricsParser::readLabels(LabelViews& labels, bool isExemplar)
{
    if (m_rules != ParserVersion::V2_42)
        return readBraces(m_lexer, labels, isExemplar);
    for (bool isFirst = true;; isFirst = false) {
        Token token = m_lexer.next();
        if (token == Token::BraceClose)
            return {};
        if (token == Token::Comma && !isFirst) {
            if (token = m_lexer.next(); token != Token::LabelName)
                return m_lexer.unexpected("expected label name", token);
        } else if (token == Token::LabelName && !isFirst) {
            return m_lexer.unexpected("expected comma", token);
        } else if (token != Token::LabelName) {
            return m_lexer.unexpected(
                isFirst ? "expected label name or left brace" : "expected comma or left brace", token);
        }
        const auto name = m_lexer.buffer();
        if (token = m_lexer.next(); token != Token::Equal)
            return m_lexer.unexpected("expected equal", token);
        if (token = m_lexer.next(); token != Token::LabelValue)
            return m_lexer.unexpected("expected label value", token);
        HALAB_TRY(addLabel(labels, name, m_lexer.view(m_lexer.start() + 1, m_lexer.at() - 1)));
    }
}

Result<double> OpenMetricsParser::readValue(Token token, std::string_view behind)
{
    if (token != Token::Value)
        return m_lexer.unexpected("expected value after " + std::string(behind), token);
    auto value = m_lexer.number(m_lexer.buffer().substr(1));
    if (value && std::isnan(*value))
        value = model::normalNaN();
    return value;
}

Result<std::int64_t> OpenMetricsParser::readTimestamp(std::string_view what)
{
    const auto value = m_lexer.number(m_lexer.buffer().substr(1));
    HALAB_TRY(value);
    if (!std::isfinite(*value))
        return fail(ErrorKind::InvalidInput,
            "invalid " + std::string(what) + (m_rules == ParserVersion::V2_42 ? "" : " " + goFormatG(*value)));
    return toMilliseconds(*value);
}

bool OpenMetricsParser::supportsExemplars() const
{
    return m_rules != ParserVersion::V2_42 || m_name.ends_with("_total") || m_name.ends_with("_bucket");
}

bool OpenMetricsParser::readPlainRest(std::size_t& position)
{
    std::size_t at = position;
    double seconds = 0;
    constexpr std::string_view sign = " # {";
    const auto readTime = [&](std::optional<std::int64_t>& time) {
        if (!readPlainField(at, seconds) || !std::isfinite(seconds))
            return false;
        time = toMilliseconds(seconds);
        return true;
    };
    if (m_body[at] == ' ' && at + 1 < m_body.size() && m_body[at + 1] != '#' && !readTime(m_timestamp))
        return false;
    if (m_body[at] != '\n') {
        m_exemplar.labels.clear();
        m_exemplar.timestamp.reset();
        if (m_body.substr(at, sign.size()) != sign || !supportsExemplars())
            return false;
        at += sign.size();
        if (!readPlainLabels(at, m_exemplar.labels) || !readPlainField(at, m_exemplar.value))
            return false;
        if (m_body[at] != '\n' && (!readTime(m_exemplar.timestamp) || m_body[at] != '\n'))
            return false;
        m_hasExemplar = true;
    }
    position = at;
    return true;
}

/// What may follow a value: a timestamp, an exemplar.
Result<EntryKind> OpenMetricsParser::readRest()
{
    Token token = m_lexer.next();
    std::string_view expected = "expected timestamp or # symbol";
    if (token == Token::Eof)
        return noEof();
    if (token == Token::Timestamp) {
        const auto timestamp = readTimestamp("timestamp");
        HALAB_TRY(timestamp);
        m_timestamp = *timestamp;
        token = m_lexer.next();
        expected = "expected next entry after timestamp";
    }
    if (token == Token::Linebreak)
        return EntryKind::Series;
    if (token == Token::Comment)
        return readExemplar();
    return m_lexer.unexpected(expected, token);
}

Result<EntryKind> OpenMetricsParser::readExemplar()
{
    if (!supportsExemplars())
        return fail(ErrorKind::InvalidInput, "metric name " + std::string(m_name) + " does not support exemplars");
    m_exemplar.labels.clear();
    m_exemplar.timestamp.reset();
    HALAB_TRY(readLabels(m_exemplar.labels, true));
    const auto value = readValue(m_lexer.next(), "exemplar labels");
    HALAB_TRY(value);
    m_exemplar.value = *value;
    m_hasExemplar = true;
    Token token = m_lexer.next();
    std::string_view expected = "expected timestamp or comment";
    if (token == Token::Eof)
        return noEof();
    if (token == Token::Timestamp) {
        const auto timestamp = readTimestamp("exemplar timestamp");
        HALAB_TRY(timestamp);
        m_exemplar.timestamp = *timestamp;
        token = m_lexer.next();
        expected = "expected next entry after exemplar timestamp";
    }
    if (token == Token::Linebreak)
        return EntryKind::Series;
    return m_lexer.unexpected(expected, token);
}

} // namespace halab::exposition
