// Tests the drill page: starting a drill, replaying a finding, and applying and undoing its fix.

#include "app/clipped.h"
#include "app/lab_window.h"
#include "app/own_cluster_files.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/operate/drill/drill_text.h"
#include "gui/shell/lab_drill.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/recordings/recording_page.h"
#include "support/drilled_pair.h"
#include "support/registry.h"

#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class DrillPageTest : public QObject {
    Q_OBJECT

    DrillPage& page() { return *m_lab->window().drill().page(); }
    const lab::drill::Report& report() { return page().news().drilled.report; }
    bool isShown() { return m_lab->window().pages().currentWidget() == &page(); }
    bool ends()
    {
        return m_student->waitFor([&] { return isShown() && page().news().isOver; });
    }
    QWidget* find(const char* name) { return m_student->find(QString::fromLatin1(name)); }
    QString story() { return page().findChild<DrillText*>()->accessibleDescription(); }

    bool losesAnAlert()
    {
        return std::ranges::any_of(report().findings,
            [](const auto& one) { return one.promise == lab::drill::Promise::Notified && !one.isUnavoidable(); });
    }

    /// Returns true if the current configuration of prometheus-1 also lists alertmanager-2.
    bool sendsToBoth()
    {
        std::optional<bool> does;
        m_lab->window().controller().settings(
            QStringLiteral("prometheus-1"), this, [&](const lab::NodeSettings& settings) {
                does = std::ranges::any_of(settings.files,
                    [](const auto& file) { return file.text.find("alertmanager-2") != std::string::npos; });
            });
        return m_student->waitFor([&] { return does.has_value(); }) && *does;
    }

    void openPair()
    {
        for (const auto& [name, text] : test::drilledPair())
            m_files.write(QString::fromStdString(name), QByteArray::fromStdString(text));
        const auto start = openedCluster({m_files.path()});
        QVERIFY(start);
        m_lab->window().labs().openCluster(*start);
        QVERIFY(m_student->waitFor([&] { return m_student->snapshot() != nullptr; }));
    }

    void looksRight(const QString& name)
    {
        m_lab->picture(QStringLiteral("drill-") + name);
        QCOMPARE(test::clipped(page()), QStringList());
    }

    test::OwnFolder m_files;
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init()
    {
        m_lab = std::make_unique<LabWindow>(QSize(1366, 768));
        m_student = std::make_unique<Student>(m_lab->window());
        page().setOptions(
            {.kinds = {lab::drill::Failure::Kind::Kill}, .names = {"prometheus-1", "alertmanager-1"}, .isBrief = true});
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void aFindingIsWatchedAndFixed()
    {
        openPair();
        m_lab->picture(QStringLiteral("drill-button"));
        m_student->click(find("drill"));
        QVERIFY(ends() && losesAnAlert());
        QVERIFY(m_lab->window().controller().isPaused());
        QVERIFY2(story().contains(QStringLiteral("conf/prometheus.yml, line 6")), qPrintable(story()));
        const auto cell = page().findChild<DrillTable*>()->currentIndex().data(Qt::AccessibleTextRole).toString();
        QVERIFY2(cell.startsWith(QStringLiteral("alertmanager-1 is killed. Notified: broken")), qPrintable(cell));
        m_lab->pictures(QStringLiteral("drill-finding"));
        QCOMPARE(test::clipped(page()), QStringList());

        m_student->click(find("drillWatch"));
        QVERIFY(m_student->waitFor([&] { return !isShown(); }));
        const auto& playhead = m_lab->window().runs().page()->panes()->rewind()->playhead();
        QCOMPARE(playhead.moment() - playhead.start(), report().findings.front().storyBegins);
        test::comeToRest();
        const auto moments = m_lab->window().findChildren<QWidget*>(QStringLiteral("storyMoment"));
        QCOMPARE(std::size_t(moments.size()), report().findings.front().story.size());
        m_student->click(moments[1]);
        QVERIFY(playhead.moment() - playhead.start() > report().findings.front().storyBegins);
        m_lab->picture(QStringLiteral("drill-watched"));
        m_student->key(Qt::Key_Escape);
        QVERIFY(isShown() && losesAnAlert() && !sendsToBoth());

        m_student->click(find("drillFix"));
        QVERIFY(ends() && !losesAnAlert() && sendsToBoth());
        QCOMPARE(test::OwnFolder::read(m_files.path() + "/conf/prometheus.yml").toStdString(),
            test::drilledPair()["conf/prometheus.yml"]);
        looksRight(QStringLiteral("fixed"));
        m_student->click(find("drillUndo"));
        QVERIFY(!sendsToBoth());
        m_student->key(Qt::Key_Escape); // while the drill is running
        QVERIFY(m_lab->window().isInLab() && !m_lab->window().controller().isPaused());
    }

    /// Mimics the web build, which has one thread and is also used on phones.
    void inStepsByKeyboardOnAPhone()
    {
        page().work().useOneThread();
        m_lab->window().resize(390, 760);
        openPair();
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(ends() && losesAnAlert());
        QVERIFY(find("drillTable")->hasFocus());
        looksRight(QStringLiteral("phone-table"));
        m_student->key(Qt::Key_Return);
        QVERIFY(!find("drillTable") && story().startsWith(QStringLiteral("alertmanager-1 is killed")));
        looksRight(QStringLiteral("phone-finding"));
        const auto first = story();
        m_student->key(Qt::Key_F8);
        QVERIFY(story() != first);
        QVERIFY(m_student->tabToName(QStringLiteral("drillPairs")));
        m_student->key(Qt::Key_Space);
        QVERIFY(ends());
        QVERIFY(report().rows.back().failures.size() == 2 && !find("drillPairs"));
    }

    void anExerciseIsDrilledUntilItIsCancelled()
    {
        page().setOptions({});
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(m_student->waitFor([&] { return isShown() && report().runsDone > 0; }));
        m_lab->picture(QStringLiteral("drill-running"));
        m_student->click(find("drillStop"));
        QVERIFY(ends() && !report().isComplete && !find("drillPairs"));
        page().findChild<TabStrip*>()->setCurrent(drill_part::limits);
        QVERIFY2(story().contains(QStringLiteral("ended early")), qPrintable(story()));
        looksRight(QStringLiteral("cancelled"));
        m_student->click(find("drillStop")); // restarts the drill, so that the window closes while it runs
        QVERIFY(!page().news().isOver);
    }
};

HALAB_TEST(DrillPageTest, "drill_page")
#include "drill_page_test.moc"
