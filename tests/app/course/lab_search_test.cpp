// Tests finding a lab by its symptom or number, and the table of `halab labs`.

#include "base/text_wrap.h"
#include "cli/lab_table.h"
#include "common/data_folder.h"
#include "common/search/lab_search.h"
#include "gui/learn/course/course_search.h"
#include "support/registry.h"

#include <QTest>

using namespace halab::app;

class LabSearchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_course = readCourseInfo(QString::fromStdString(labsFolder())).labs();
        QVERIFY(!m_course.isEmpty());
    }

    static void findsLabBySymptom_data()
    {
        QTest::addColumn<QString>("expectedNumbers"); // The first must be the best match.
        const auto addRow = [](const char* query, const char* numbers) { QTest::newRow(query) << numbers; };
        addRow("duplicate", "6 9 23 27");
        addRow("duplicates", "6 9");
        addRow("deduplication", "2 6 29");
        addRow("dedup", "2 6 29");
        addRow("paged twice", "6 9 23");
        addRow("why do we get every page twice?", "6 9 23");
        addRow("sometimes we're notified twice", "27");
        addRow("silences disappear", "20");
        addRow("Why do my silences disappear after a restart?", "20");
        addRow("silence vanished", "20");
        addRow("silences not syncing", "1");
        addRow("my silence doesn't work", "10");
        addRow("gaps in graphs", "12 29");
        addRow("holes in Grafana dashboards", "12");
        addRow("flapping", "15 14");
        addRow("alert not firing", "4 14");
        addRow("no notification", "5 8");
        addRow("not getting alerts", "5");
        addRow("split brain", "9");
        addRow("crashloop", "25");
        addRow("CrashLoopBackOff", "25");
        addRow("dead man's switch", "8");
        addRow("dead man’s switch", "8");
        addRow("out of order samples", "13");
        addRow("out-of-order", "13");
        addRow("rate doubles", "13 29");
        addRow("silences disap", "20");
        addRow("silences dissapear", "20");
        addRow("alertmanager_cluster_pings_seconds_count", "27");
        addRow("AlertmanagerConfigInconsistent", "19");
        addRow("PrometheusRemoteWriteBehind", "30");
        addRow("our pods cannot reach each other", "9");
        addRow("safe-drain", "C7");
        addRow("c3", "C3");
        addRow("12", "12");
    }
    void findsLabBySymptom() const
    {
        QFETCH(const QString, expectedNumbers);
        QStringList found;
        const auto labs = toSearchableLabs(m_course);
        for (const auto& match : searchLabs(labs, QString::fromUtf8(QTest::currentDataTag())).matches)
            found << labs[match.labIndex].number;
        const QStringList expected = expectedNumbers.split(u' ');
        QCOMPARE(found.value(0), expected.front());
        for (const QString& number : expected)
            QVERIFY2(found.contains(number), qPrintable(number + " is not in " + found.join(u' ')));
        QVERIFY2(found.size() <= m_course.size() / 2, qPrintable(found.join(u' ')));
    }

    void givesEveryLabSymptoms() const
    {
        for (const LabInfo& lab : m_course)
            QVERIFY2(!lab.symptoms.isEmpty(), qPrintable(lab.id));
    }

    static void searchesTextsOfLabWithoutSymptoms_data()
    {
        QTest::addColumn<bool>("isFound");
        const auto addRow = [](const char* query, bool isFound) { QTest::newRow(query) << isFound; };
        addRow("quagga", true);
        addRow("UAGG feed", true);
        addRow("why feed quaggas", true);
        addRow("duplicate", true); // although the course has better matches
        addRow("stripes_total", true); // the student reads the query
        addRow("okapi", false); // only in placeholders
        addRow("{{do", false);
        addRow("eastwest", false);
        addRow("kafka consumer lag", false);
    }
    void searchesTextsOfLabWithoutSymptoms() const
    {
        QFETCH(const bool, isFound);
        LabInfo own;
        own.folder = "zoo";
        own.stepTexts = "Feed the **quagga**, and duplicate it. {{do stop okapi-1}} {{okapi}} east{{do undo}}west "
                        "{{do query okapi-1 rate(stripes_total[1m])}}";
        const CourseSearch search(m_course + QList{own}, QString::fromUtf8(QTest::currentDataTag()), {});
        QCOMPARE(search.matches(own), isFound);
    }

    static void findsTranslatedSymptom_data()
    {
        QTest::addColumn<QString>("symptom");
        QTest::newRow("warum ist meine Stummschaltung verschwunden") << "Silences verschwinden";
        QTest::newRow("lucke im diagramm") << "Lücken in Diagrammen";
        QTest::newRow("pourquoi l'alerte arrive en doublon") << "alertes en double";
    }
    static void findsTranslatedSymptom()
    {
        QFETCH(const QString, symptom);
        const SearchableLab lab{.symptoms = {"Silences verschwinden", "Lücken in Diagrammen", "alertes en double"}};
        QCOMPARE(searchLabs({lab}, QString::fromUtf8(QTest::currentDataTag())).matches.value(0).symptom, symptom);
    }

    void namesBestMatchesInWindow() const
    {
        QVERIFY(CourseSearch(m_course, "paged twice", {}).fallbackNote().startsWith(u"Best matches: 6 "));
        QCOMPARE(CourseSearch(m_course, {}, {}).fallbackNote(), QString());
    }

    static void findsLabByNumber_data()
    {
        QTest::addColumn<QString>("expectedEnd");
        QTest::newRow("5") << "/tell-every-one";
        QTest::newRow("C1") << "/page-twice";
        QTest::newRow("c8") << "/hole-in-the-store";
        QTest::newRow("C9") << "there is no challenge C9; the course has C1 to C8";
        QTest::newRow("c0") << "there is no challenge C0; the course has C1 to C8";
        QTest::newRow("31") << "there is no exercise 31; the course has 30";
        QTest::newRow("99999999999") << "there is no exercise 99999999999; the course has 30";
    }
    static void findsLabByNumber()
    {
        QFETCH(const QString, expectedEnd);
        const auto folder = findLab(QTest::currentDataTag());
        const auto text = QString::fromStdString(folder ? *folder : folder.error().message);
        QVERIFY2(text.endsWith(expectedEnd), qPrintable(text));
    }

    static void fitsTableIntoTerminal()
    {
        const std::vector<LabTableRow> rows{{"9", "split-brain", "A cluster in two halves", 9,
                                                {.score = 95, .finished = true, .step = {}}, 70, "Lost contact"},
            {"10", "silence-in-a-split", "A silence on the wrong side", 12, {.score = 0, .step = {}}, 70},
            {"C3", "past-the-silence", "Challenge: get past a silence", 7, {.score = 40, .finished = true, .step = {}},
                70},
            {"", "mine", "監視 \033[2J", 5, {}, 70, "Your own labs", "a symptom of several words"}};
        const auto wide = formatLabTable(rows, {}, 100);
        QCOMPARE(wide.at(0), "Lost contact");
        QCOMPARE(wide.at(1), "   9  A cluster in two halves        split-brain          9 min  passed, 95 points");
        const auto usual = formatLabTable(rows, {}, 80);
        QCOMPARE(usual.at(2), "  10  A silence on the wrong side    12 min  started");
        QCOMPARE(usual.at(3), "  C3  Challenge: get past a silence   7 min  not passed, 40 points");
        for (int columns = 10; columns <= 100; ++columns)
            for (const auto& line : formatLabTable(rows, {"Your next exercise: halab run 10"}, columns))
                QVERIFY2(halab::displayWidth(line) <= columns && !line.contains('\033'), line.c_str());
    }

private:
    QList<LabInfo> m_course;
};

HALAB_TEST(LabSearchTest, "lab_search")

#include "lab_search_test.moc"
