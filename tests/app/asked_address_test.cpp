// Tests parsing of the web app's URL query parameters, and the warnings for invalid ones.

#include "gui/shell/history/url_parameters.h"
#include "support/registry.h"

#include <QTest>

#include <random>

using namespace halab::app;

class UrlParametersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void parsesQuery_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("normalizedQuery");
        QTest::addColumn<QStringList>("expectedText"); // a substring of each expected warning
        const auto addRow = [](const QString& query, const QString& normalizedQuery, const QStringList& warnings = {}) {
            QTest::newRow(qPrintable("?" + query.left(60))) << query << normalizedQuery << warnings;
        };
        addRow("", "");
        addRow("&&", "");
        addRow("speed=2&theme=dark&lab=silence-sync&language=fr&timing=workshop&embed",
            "lab=silence-sync&language=fr&theme=dark&timing=workshop&speed=2&embed");
        addRow("language=de-DE", "language=de");
        addRow("language=DE", "language=de");
        addRow("language=fr_CA.UTF-8", "language=fr");
        addRow("Theme=Dark&LAB=Silence-Sync", "lab=silence-sync&theme=dark");
        addRow("lab=silence%2Dsync+&amp;speed=0,5", "lab=silence-sync&speed=0.5");
        addRow("lab=my-lab", "lab=packed.my-lab");
        addRow("page=clusters", "page=clusters");
        addRow("embed=true", "embed");
        addRow("embed=0", "");
        addRow("class=192.168.178.23:7410", "class=192.168.178.23:7410");
        addRow("class=teacher.example", "class=teacher.example");
        addRow("utm_source=mail&fbclid=1&gclid=&language=de", "language=de");

        addRow("language=es", "", {"“language=es” in the address was ignored. Use one of these: en, de, fr."});
        addRow("language=deutsch", "", {"language=deutsch"});
        addRow("theme=purple&language=de", "language=de", {"light, dark"});
        addRow("speed=100", "", {"from 0.1 to 50"});
        addRow("speed=nan", "", {"speed=nan"});
        addRow("speed=-1", "", {"speed=-1"});
        addRow("timing=x", "", {"classroom, workshop"});
        addRow("timing=workshop&lab=my-lab", "lab=packed.my-lab", {"Use one of these: classroom."});
        addRow("lab=nope", "", {"There is no exercise with this name."});
        addRow("lab=../conf", "", {"lab=../conf"});
        addRow("lab=silence-synk", "", {"Did you mean “silence-sync”?"});
        addRow("page=front", "", {"page=front"});
        addRow("page=cluster&lab=silence-sync", "lab=silence-sync", {"also names an exercise"});
        addRow("class=junk", "", {"class=junk"});
        addRow("class=a.example:99999", "", {"your teacher"});
        addRow("embed=perhaps", "", {"embed=perhaps"});
        addRow("langauge=de", "", {"“langauge” in the address was ignored. Did you mean “language”?"});
        addRow("token=secret", "", {"“token” in the address was ignored. HA Lab has no such parameter."});
        addRow("theme=dark&theme=light", "theme=dark", {"“theme=light” in the address was ignored. This parameter is"});
        addRow("theme=purple&theme=light", "theme=light", {"theme=purple"});
        addRow("lab=&speed", "", {"“lab=” in the address was ignored. It has no value.", "“speed=”"});
        addRow("lab=" + QString(urlParameterLengthMax + 1, u'a'), "",
            {"a…” in the address was ignored. It is longer than 300 characters."});
        addRow("theme=%3Cb%3Ex%0Ay%E2%80%AE", "", {"theme=<b>x\\ny\\u202e"});
    }
    void parsesQuery()
    {
        QFETCH(QString, query);
        QFETCH(QString, normalizedQuery);
        QFETCH(QStringList, expectedText);
        const auto parsed = parseUrlParameters(query, allowedValues());
        QCOMPARE(formatUrlParameters(parsed), normalizedQuery);
        QVERIFY2(parsed.warnings.size() == expectedText.size(), qPrintable(parsed.warnings.join(u'\n')));
        for (qsizetype i = 0; i < expectedText.size(); ++i)
            QVERIFY2(parsed.warnings[i].contains(expectedText[i]), qPrintable(parsed.warnings[i]));
    }

    void limitsNumberOfParameters()
    {
        const auto parsed =
            parseUrlParameters(QStringLiteral("x=1&").repeated(5000) + "lab=silence-sync", allowedValues());
        QCOMPARE(parsed.lab, QStringLiteral("silence-sync"));
        QVERIFY(parsed.warnings.size() <= urlParametersMax + 1);
        QVERIFY(parsed.warnings.front().startsWith(QStringLiteral("Only the first")));
    }

    /// Formats the parameters of random queries. Each formatted query must parse without warnings and format to the
    /// same text again.
    void formattedQueryRoundTrips()
    {
        const QStringList pieces{"&", "&", "=", "%", "%26", "+", "lab=", "my-lab", "silence-sync", "language=", "de",
            "-", ".", "class=", "a.example", ":1", "speed=", "1", "e", "timing=", "workshop", "page=", "cluster",
            "embed", "ü"};
        std::mt19937 random(1);
        for (int round = 0; round < 2000; ++round) {
            QString query;
            for (auto count = random() % 12; count > 0; --count)
                query += pieces[qsizetype(random() % std::size_t(pieces.size()))];
            const auto written = formatUrlParameters(parseUrlParameters(query, allowedValues()));
            const auto reparsed = parseUrlParameters(written, allowedValues());
            QVERIFY2(reparsed.warnings.isEmpty() && formatUrlParameters(reparsed) == written, qPrintable(query));
        }
    }

private:
    static UrlParameterChoices allowedValues()
    {
        return {.languages = {"en", "de", "fr"},
            .timingsByLab = {{"silence-sync", {"classroom", "workshop"}}, {"packed.my-lab", {"classroom"}}},
            .labIdsByFolder = {{"my-lab", "packed.my-lab"}}};
    }
};

HALAB_TEST(UrlParametersTest, "asked_address")
#include "asked_address_test.moc"
