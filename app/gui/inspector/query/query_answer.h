#pragma once

// What a node answers to a query, read into plain values. Reading a large answer takes a while: it is done beside the
// window's thread, and what comes out is immutable.

#include "base/result.h"

#include <QByteArray>
#include <QList>
#include <QPointF>
#include <QString>
#include <QStringList>

#include <memory>
#include <optional>
#include <utility>

namespace halab::app {

/// What is asked. Times in seconds since 1970.
struct QueryQuestion {
    QString expression;
    bool isRange = false;
    double time = 0; ///< of an instant query
    double start = 0, end = 0, step = 0;

    /// The body of a POST to target().
    QByteArray form() const;
    QByteArray target() const;
};

struct AnswerSeries {
    QString name;
    QList<std::pair<QString, QString>> labels; ///< without __name__, sorted
    QString text;                              ///< up{job="prometheus"}; {} where there is no label at all
    QList<QPointF> points;                     ///< x in seconds since 1970; y may be NaN or infinite
    QStringList values;                        ///< as the node wrote them; of instant queries only

    QString label(const QString& wanted) const; ///< empty where there is none
};

struct QueryAnswer {
    enum class Type { Scalar, String, Vector, Matrix };

    QueryQuestion question;
    Type type = Type::Vector;
    QList<AnswerSeries> series; ///< one without labels of a scalar or string
    QStringList labelNames;     ///< of all series, sorted
    qsizetype points = 0;       ///< of all series
    QStringList warnings;
    // From the answer's statistics, where it has them.
    std::optional<double> evaluationSeconds;
    std::optional<double> samplesTouched, samplesPeak;
    double seconds = 0; ///< from the question to the answer, as seen from the window

    // Instead of a result:
    QString errorType; ///< "bad_data", "execution", "timeout", …; "unreachable" where no answer came, "time" where none
                       ///< was asked for
    QString error;     ///< in the node's words; empty if there is a result
};
using QueryAnswerPtr = std::shared_ptr<const QueryAnswer>;

/// `status` 0: no answer came, and `body` says why. Thread-safe.
QueryAnswerPtr readAnswer(const QueryQuestion& question, int status, const QByteArray& body, double seconds);

/// Nothing was asked: the question's times could not be read.
QueryAnswerPtr refusedAnswer(const QueryQuestion& question, const Error& why);

/// The number as the node writes it in JSON: "NaN", "+Inf", "0.25".
QString valueText(double value);
/// To be read off a chart: six digits.
QString roundedText(double value);

/// up{job="a"}: values as PromQL strings, so that it can be used as a selector.
QString seriesText(const QString& name, const QList<std::pair<QString, QString>>& labels);

} // namespace halab::app
