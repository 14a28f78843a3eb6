// Parses the label set of a series or exemplar as Prometheus does since 2.5x (parseLVals in model/textparse): names may
// be quoted, the metric name may be inside the braces, and a trailing comma is allowed.

#include "base/gotext.h"
#include "exposition/lexer.h"
#include "exposition/parser.h"

namespace halab::exposition {

namespace {

/// Removes the first and last character, whether or not they are quotes.
std::string_view stripDelimiters(std::string_view text)
{
    return text.size() < 2 ? std::string_view{} : text.substr(1, text.size() - 2);
}

} // namespace

void Parser::setFamily(std::string_view name) { m_name = name.starts_with('"') ? stripDelimiters(name) : name; }

std::string Parser::badHelpText() const
{
    return "help text " + (m_rules == ParserVersion::V2_42 ? "" : goQuote(m_text) + " ") + "is not a valid utf8 string";
}

void Parser::setType(std::string_view type)
{
    if (m_rules >= ParserVersion::V3)
        m_boundLabel = type == "histogram" ? "le" : type == "summary" ? "quantile" : "";
}

Status Parser::readBraces(Lexer& lexer, LabelViews& labels, bool isExemplar)
{
    Token token = lexer.nextWord();
    while (token != Token::BraceClose) {
        if (token != Token::LabelName && token != Token::QuotedName)
            return lexer.unexpected("expected label name", token);
        const std::string_view name = lexer.buffer();
        const bool isQuoted = token == Token::QuotedName;
        token = lexer.nextWord();
        // A name without a value is the metric name.
        if ((isQuoted || m_rules < ParserVersion::V3_11) && (token == Token::Comma || token == Token::BraceClose)) {
            if (isExemplar)
                return lexer.unexpected("expected label name", token);
            if (m_isNamed)
                return lexer.fault("metric name already set");
            m_isNamed = true;
            m_name = stripDelimiters(name);
            m_hasEscapes = m_hasEscapes || m_name.contains('\\');
            labels.emplace_back(model::metricNameLabel, m_name);
        } else {
            if (token != Token::Equal)
                return lexer.unexpected("expected equal", token);
            if (token = lexer.nextWord(); token != Token::LabelValue)
                return lexer.unexpected("expected label value", token);
            if (!isValidUtf8(lexer.buffer()))
                return fail(ErrorKind::InvalidInput, "invalid UTF-8 label value: " + goQuote(lexer.buffer()));
            HALAB_TRY(addLabel(labels, isQuoted ? stripDelimiters(name) : name, stripDelimiters(lexer.buffer())));
            token = lexer.nextWord();
            if (m_format == Format::OpenMetrics && token != Token::Comma && token != Token::BraceClose)
                return lexer.unexpected("expected comma or brace close", token);
        }
        if (token == Token::Comma)
            token = lexer.nextWord();
    }
    return {};
}

} // namespace halab::exposition
