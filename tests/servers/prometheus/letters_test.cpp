// Tests non-ASCII characters in relabeling and templates. Our results must equal upstream's, so that a pair of one real
// server and one of ours produces identical labels.

#include "prometheus/relabel/relabel.h"
#include "prometheus/template/expander.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;

class UnicodeLabelsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void relabelingConvertsUnicodeCase_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("upper");
        QTest::addColumn<QString>("lower");
        QTest::newRow("umlauts") << "Köln"
                                 << "KÖLN"
                                 << "köln";
        QTest::newRow("letter by letter") << "Straße 5"
                                          << "STRAßE 5"
                                          << "straße 5";
        QTest::newRow("Greek") << "Άλφα ΟΣ"
                               << "ΆΛΦΑ ΟΣ"
                               << "άλφα οσ";
        QTest::newRow("Cyrillic") << "Київ"
                                  << "КИЇВ"
                                  << "київ";
        QTest::newRow("Turkish") << "Iİıi"
                                 << "IİII"
                                 << "iiıi";
    }
    void relabelingConvertsUnicodeCase()
    {
        QFETCH(QString, value);
        QFETCH(QString, upper);
        QFETCH(QString, lower);
        model::Labels labels{{"in", value.toStdString()}};
        RelabelConfig config;
        config.sourceLabels = {"in"};
        for (const auto action : {RelabelAction::Uppercase, RelabelAction::Lowercase}) {
            config.action = action;
            config.targetLabel = action == RelabelAction::Uppercase ? "upper" : "lower";
            QVERIFY(relabel(labels, {config}));
        }
        QCOMPARE(QString::fromStdString(std::string(labels.get("upper"))), upper);
        QCOMPARE(QString::fromStdString(std::string(labels.get("lower"))), lower);
    }

    /// Template expansion must match each Prometheus release. The expected texts are the output of that release's
    /// promtool.
    void expandsTemplatesLikeEachRelease_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedV2_42");
        QTest::addColumn<QString>("expectedV2_53");
        QTest::addColumn<QString>("expectedV3");
        const auto row = [](const char* text, const QString& early, const QString& later, const QString& newest) {
            QTest::addRow("%s", text) << text << early << later << newest;
        };
        const auto sameForAllReleases = [&row](const char* text, const QString& out) { row(text, out, out, out); };
        sameForAllReleases("{{ \"köln\" | toUpper }} {{ toLower \"ÎLE İΣ\" }}", "KÖLN île iσ");
        row("{{ title \"élan o'neil ß 3d ǆa x_y\" }}", "Élan O'Neil ß 3d ǅa X_y", "Élan O'Neil ß 3d ǅa X_y",
            "Élan O'neil Ss 3D ǅa X_y");
        const auto errorText = [](const char* column, const QString& expression, const QString& reason) {
            return QString("<error expanding template: error executing template a: template: a:1:") + column +
                ": executing \"a\" at <" + expression + ">: " + reason + ">";
        };
        const auto inStruct = [&](const QString& type) {
            return errorText("122", ".Values.x",
                "can't evaluate field Values in type struct { Labels map[string]string; ExternalLabels "
                "map[string]string; ExternalURL string; Value " +
                    type + " }");
        };
        row("{{ .Values.x }}", inStruct("float64"), inStruct("interface {}"), inStruct("interface {}"));
        const QString early = "can't evaluate field y in type float64",
                      later = "can't evaluate field y in type interface {}";
        row("{{ .Value.y }}", errorText("121", ".Value.y", early), errorText("121", ".Value.y", later),
            errorText("121", ".Value.y", later));
        sameForAllReleases("{{ $value.y }}", errorText("121", "$value.y", early));
        const QString compared = "error calling eq: incompatible types for comparison";
        row("{{ eq $value 1 }}", errorText("115", "eq $value 1", compared), errorText("115", "eq $value 1", compared),
            errorText("115", "eq $value 1", compared + ": float64 and int"));
        const QString called = "error calling call: non-function of type float64";
        const QString named = "error calling call: non-function $value of type float64";
        row("{{ call $value }}", errorText("115", "call $value", called), errorText("115", "call $value", named),
            errorText("115", "call $value", named));
    }
    void expandsTemplatesLikeEachRelease()
    {
        QFETCH(QString, text);
        TemplateData data;
        data.value = 1;
        const auto expanded = [&](const char* release) {
            data.release = findRelease(release);
            return QString::fromStdString(expandOrError("a", text.toStdString(), data));
        };
        QTEST(expanded("2.42"), "expectedV2_42");
        QTEST(expanded("2.53"), "expectedV2_53");
        QTEST(expanded("3.5"), "expectedV3");
    }
};

HALAB_TEST(UnicodeLabelsTest, "letters")
#include "letters_test.moc"
