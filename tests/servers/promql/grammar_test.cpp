// Tests parsing and formatting PromQL as each Prometheus release does, using the cases in grammar_cases.h.

#include "promql/engine.h"
#include "promql/grammar_cases.h"
#include "promql/prettify.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::promql;

class GrammarTest : public QObject {
    Q_OBJECT

    static QString formatOrError(const QString& text, const Semantics& semantics)
    {
        const auto expr = parseExpr(text.toStdString(), semantics);
        return QString::fromStdString(expr ? prettify(**expr) : expr.error().message);
    }

private Q_SLOTS:
    void parsesLikeEachRelease_data()
    {
        for (const char* column : {"text", "v2_42", "v2_53", "v3_5"})
            QTest::addColumn<QString>(column);
        for (const auto& [text, v2_42, v2_53, v3_5] : test::grammarCases())
            QTest::newRow(text.empty() ? "nothing" : text.c_str())
                << QString::fromStdString(text) << QString::fromStdString(v2_42) << QString::fromStdString(v2_53)
                << QString::fromStdString(v3_5);
    }
    void parsesLikeEachRelease()
    {
        QFETCH(QString, text);
        QTEST(formatOrError(text, Semantics::v2_42), "v2_42");
        QTEST(formatOrError(text, Semantics::v2_53), "v2_53");
        QTEST(formatOrError(text, Semantics::v3_5), "v3_5");
    }

    void parsesExperimentalSyntaxWhenEnabled_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        for (const auto& [text, expected] : test::experimentalGrammarCases())
            QTest::newRow(text.c_str()) << QString::fromStdString(text) << QString::fromStdString(expected);
    }
    void parsesExperimentalSyntaxWhenEnabled()
    {
        QFETCH(QString, text);
        auto semantics = Semantics::v3_5;
        semantics.hasExperimentalFunctions = true;
        semantics.allowsDurationExpressions = true;
        QTEST(formatOrError(text, semantics), "expected");
    }
};

HALAB_TEST(GrammarTest, "grammar")
#include "grammar_test.moc"
