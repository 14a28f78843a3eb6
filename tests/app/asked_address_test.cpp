// Tests parsing of the web app's URL query parameters, and the warnings for invalid ones.

#include "gui/shell/asked_address.h"
#include "support/registry.h"

#include <QTest>

#include <random>

using namespace halab::app;

class AskedAddressTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reads_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("kept");
        QTest::addColumn<QStringList>("said"); // a substring of each expected warning
        const auto row = [](const QString& query, const QString& kept, const QStringList& said = {}) {
            QTest::newRow(qPrintable("?" + query.left(60))) << query << kept << said;
        };
        row("", "");
        row("&&", "");
        row("speed=2&theme=dark&lab=silence-sync&language=fr&timing=workshop&embed",
            "lab=silence-sync&language=fr&theme=dark&timing=workshop&speed=2&embed");
        row("language=de-DE", "language=de");
        row("language=DE", "language=de");
        row("language=fr_CA.UTF-8", "language=fr");
        row("Theme=Dark&LAB=Silence-Sync", "lab=silence-sync&theme=dark");
        row("lab=silence%2Dsync+&amp;speed=0,5", "lab=silence-sync&speed=0.5");
        row("lab=my-lab", "lab=packed.my-lab");
        row("page=clusters", "page=clusters");
        row("embed=true", "embed");
        row("embed=0", "");
        row("class=192.168.178.23:7410", "class=192.168.178.23:7410");
        row("class=teacher.example", "class=teacher.example");
        row("utm_source=mail&fbclid=1&gclid=&language=de", "language=de");

        row("language=es", "", {"“language=es” in the address was ignored. Use one of these: en, de, fr."});
        row("language=deutsch", "", {"language=deutsch"});
        row("theme=purple&language=de", "language=de", {"light, dark"});
        row("speed=100", "", {"from 0.1 to 50"});
        row("speed=nan", "", {"speed=nan"});
        row("speed=-1", "", {"speed=-1"});
        row("timing=x", "", {"classroom, workshop"});
        row("timing=workshop&lab=my-lab", "lab=packed.my-lab", {"Use one of these: classroom."});
        row("lab=nope", "", {"There is no exercise with this name."});
        row("lab=../conf", "", {"lab=../conf"});
        row("lab=silence-synk", "", {"Did you mean “silence-sync”?"});
        row("page=front", "", {"page=front"});
        row("page=cluster&lab=silence-sync", "lab=silence-sync", {"also names an exercise"});
        row("class=junk", "", {"class=junk"});
        row("class=a.example:99999", "", {"your teacher"});
        row("embed=perhaps", "", {"embed=perhaps"});
        row("langauge=de", "", {"“langauge” in the address was ignored. Did you mean “language”?"});
        row("token=secret", "", {"“token” in the address was ignored. HA Lab has no such parameter."});
        row("theme=dark&theme=light", "theme=dark", {"“theme=light” in the address was ignored. This parameter is"});
        row("theme=purple&theme=light", "theme=light", {"theme=purple"});
        row("lab=&speed", "", {"“lab=” in the address was ignored. It has no value.", "“speed=”"});
        row("lab=" + QString(parameterLettersMax + 1, u'a'), "", {"a…” in the address was ignored. It is too long."});
        row("theme=%3Cb%3Ex%0Ay%E2%80%AE", "", {"theme=<b>x\\ny\\u202e"});
    }
    void reads()
    {
        QFETCH(QString, query);
        QFETCH(QString, kept);
        QFETCH(QStringList, said);
        const auto asked = readAddress(query, choices());
        QCOMPARE(queryOf(asked), kept);
        QVERIFY2(asked.ignored.size() == said.size(), qPrintable(asked.ignored.join(u'\n')));
        for (qsizetype i = 0; i < said.size(); ++i)
            QVERIFY2(asked.ignored[i].contains(said[i]), qPrintable(asked.ignored[i]));
    }

    void aLongAddressIsBounded()
    {
        const auto asked = readAddress(QStringLiteral("x=1&").repeated(5000) + "lab=silence-sync", choices());
        QCOMPARE(asked.lab, QStringLiteral("silence-sync"));
        QVERIFY(asked.ignored.size() <= parametersMax + 1);
        QVERIFY(asked.ignored.front().startsWith(QStringLiteral("Only the first")));
    }

    /// A query that the app writes parses without warnings and gives the same values.
    void whatIsWrittenIsReadAgain()
    {
        const QStringList pieces{"&", "&", "=", "%", "%26", "+", "lab=", "my-lab", "silence-sync", "language=", "de",
            "-", ".", "class=", "a.example", ":1", "speed=", "1", "e", "timing=", "workshop", "page=", "cluster",
            "embed", "ü"};
        std::mt19937 random(1);
        for (int round = 0; round < 2000; ++round) {
            QString query;
            for (auto count = random() % 12; count > 0; --count)
                query += pieces[qsizetype(random() % std::size_t(pieces.size()))];
            const auto written = queryOf(readAddress(query, choices()));
            const auto again = readAddress(written, choices());
            QVERIFY2(again.ignored.isEmpty() && queryOf(again) == written, qPrintable(query));
        }
    }

private:
    static AddressChoices choices()
    {
        return {.languages = {"en", "de", "fr"},
            .labs = {{"silence-sync", {"classroom", "workshop"}}, {"packed.my-lab", {"classroom"}}},
            .folders = {{"my-lab", "packed.my-lab"}}};
    }
};

HALAB_TEST(AskedAddressTest, "asked_address")
#include "asked_address_test.moc"
