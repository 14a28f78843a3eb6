#pragma once

// One walk over a body in either exposition format, without copying. What is accepted, refused
// and said about it is Prometheus' model/textparse, by the rules of a release; the two classes behind it are
// TextParser (text 0.0.4, and 1.0.0, which differs in names alone) and OpenMetricsParser (1.0).

#include "base/result.h"
#include "exposition/rules.h"
#include "model/labels.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::exposition {

enum class Format { Text, OpenMetrics };
enum class EntryKind { Series, Type, Help, Unit, Comment, End };
class Lexer;

// Ours; the original has no bounds of its own.
inline constexpr std::size_t entryBytesMax = 1024 * 1024; ///< a line, or what a label value with line breaks makes of it
inline constexpr std::size_t labelsMax = 4096;            ///< of one series, with its name, or of one exemplar

/// Names and values.
using LabelViews = std::vector<std::pair<std::string_view, std::string_view>>;

/// What stands behind a sample of OpenMetrics: ` # {trace_id="x"} 0.5 1.5`. Values keep their
/// escapes, as in the original.
struct ExemplarText {
    LabelViews labels;
    double value = 0;
    std::optional<std::int64_t> timestamp; ///< milliseconds
};

/// Walks over a body entry by entry.
///
///     const auto parser = makeParser(body, Format::Text);
///     while (true) {
///         const auto kind = parser->next();
///         if (!kind) …error…;
///         if (*kind == EntryKind::End) break;
///     }
///
/// Views point into the body, which must outlive the parser, or into the parser, until the next
/// call of next(). After an error the parser is done.
class Parser {
public:
    virtual ~Parser() = default;

    /// The next entry's kind, or the real parser's message.
    virtual Result<EntryKind> next() = 0;
    /// A guess at the series that comes next, of a body of the same format: where it holds, nothing of it is read but
    /// its end. `text` is what series() gave then and must stay until next() has returned.
    void expect(std::string_view text, std::size_t nameSize)
    {
        m_expected = text;
        m_expectedNameSize = nameSize;
    }
    /// Whether the guess held. Such a series has no labelPairs() or labels() here.
    bool wasExpected() const { return m_wasExpected; }

    // Of a series.
    std::string_view series() const { return m_series; } ///< raw text, name to closing brace: the cache's key
    double value() const { return m_value; }             ///< every NaN is the ordinary one
    std::optional<std::int64_t> timestamp() const { return m_timestamp; } ///< milliseconds
    /// Unescaped, with __name__, sorted by name; also empty values and names given twice.
    const LabelViews& labelPairs();
    /// The same as labels: without empty values, of a name given twice the first.
    model::Labels labels();
    /// Null if there is none.
    const ExemplarText* exemplar() const { return m_hasExemplar ? &m_exemplar : nullptr; }

    // Of metadata.
    std::string_view metricName() const { return m_name; } ///< also of a series; as written, without quotes
    std::string_view text() const { return m_text; }       ///< type word, help, unit or comment as written
    std::string_view metricType() const;                   ///< the type as Prometheus knows it: untyped is unknown
    std::string help() const;                              ///< without escapes

protected:
    Parser(std::string_view body, Format format, ParserVersion rules) : m_body(body), m_format(format), m_rules(rules) {}
    Parser(const Parser&) = delete;
    Parser& operator=(const Parser&) = delete;

    /// Forgets the last entry.
    void beginEntry();
    /// Of the series whose labels come next.
    void setName(std::string_view name);
    Status addLabel(LabelViews& labels, std::string_view name, std::string_view value);
    /// Of metadata: without the quotes that later rules allow.
    void setFamily(std::string_view name);
    std::string badHelpText() const;
    /// What a TYPE line says holds for the lines behind it.
    void setType(std::string_view type);
    /// What stands between braces by later rules: "the name", a="b", "c d"="e".
    Status readBraces(Lexer& lexer, LabelViews& labels, bool isExemplar);
    /// The plain shape of a line, the same in both formats: name, labels, one blank and a number.
    /// True: `at` is behind the number. False: nothing was done, and the lexer has to look.
    bool readPlainSeries(std::size_t& at);
    /// ` 0.5`, the same way; the blank stands at `at`.
    bool readPlainField(std::size_t& at, double& value) const;
    /// `a="b",c="d"}` or `}`, the same way.
    bool readPlainLabels(std::size_t& at, LabelViews& labels);

    std::string_view m_body;
    Format m_format;
    ParserVersion m_rules;
    std::string_view m_series, m_name, m_text;
    LabelViews m_labels;       ///< the name first, and as written until somebody asks
    bool m_hasEscapes = false; ///< in a label of this entry
    double m_value = 0;
    std::optional<std::int64_t> m_timestamp;
    ExemplarText m_exemplar;
    bool m_hasExemplar = false;
    bool m_isNamed = false; ///< the series at hand has its name

private:
    bool readExpectedSeries(std::size_t& at);
    void unescapeLabels();
    void writeBounds();

    std::string_view m_expected;
    std::size_t m_expectedNameSize = 0;
    bool m_wasExpected = false;
    bool m_areLabelsReady = false;
    std::string m_unescaped; ///< what m_labels points to where a text had escapes
    std::string_view m_boundLabel; ///< of the family at hand: le, quantile or none
    std::string m_bounds;          ///< what m_labels points to where a bound was written anew
};

std::unique_ptr<Parser> makeParser(std::string_view body, Format format, ParserVersion rules = ParserVersion::V2_42);

/// The format that a Content-Type promises: OpenMetrics where it says so and is well formed by
/// Go's mime.ParseMediaType, the text format for everything else. Empty: protobuf, which nobody
/// asked for.
std::optional<Format> formatOf(std::string_view contentType);

} // namespace halab::exposition
