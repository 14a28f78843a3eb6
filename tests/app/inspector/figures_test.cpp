// Tests the cluster-wide inspector pages (figures and comparison) in a running lab: a silence spreads, and is examined
// by mouse, by keyboard and after rewinding.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "gui/inspector/figures/compare_page.h"
#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/figures/figures_page.h"
#include "gui/inspector/figures/spread_chart.h"
#include "gui/views/topology/node_table.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "support/registry.h"
#include "tracking/alerting_model.h"

#include <QClipboard>
#include <QComboBox>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>

#include <array>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class FiguresTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        m_lab->window().controller().setSpeed(5);
    }

    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
    }

    void init() { m_lab->page().rewind()->playhead().goLive(); }

    void clickingBackgroundSelectsCluster()
    {
        m_student->clickNode(QStringLiteral("alertmanager-2"));
        QCOMPARE(inspector().node(), QStringLiteral("alertmanager-2"));
        auto* topology = m_lab->page().topology();
        QTest::mouseClick(topology, Qt::LeftButton, {}, QPoint(3, 3));
        QCOMPARE(inspector().node(), QString());
        QCOMPARE(topology->selectedNode(), QString());
        QVERIFY(inspector().tabs()->button(QStringLiteral("figures")));
        m_student->click(m_student->find(QStringLiteral("tab:node")));
        QVERIFY(figuresPage().isVisible());
        // The empty page offers to create a silence.
        QVERIFY(m_student->find<QPushButton>(QStringLiteral("newSilenceHere")));
        m_lab->picture(QStringLiteral("figures-empty"));
    }

    void showsSilencePropagationTime()
    {
        openClusterFigures();
        createSilence(QStringLiteral("AppDown"));
        QVERIFY(m_student->waitFor([&] { return figuresPage().spreadTable()->table().rows.size() == 2; }));
        QVERIFY(m_student->waitFor(
            [&] { return cardHeadline("spreadCard").startsWith(QStringLiteral("Both had it after")); }));
        // With classroom timing, the gossip interval is 50 ms instead of the default 200 ms.
        QVERIFY2(cardHeadline("spreadCard").contains(QStringLiteral("to 49 ms")) ||
                cardHeadline("spreadCard").contains(QStringLiteral("to 48 ms")),
            qPrintable(cardHeadline("spreadCard")));
    }

    void showsScrapeCostOfTwoServers()
    {
        openClusterFigures();
        QVERIFY(m_student->waitFor([&] { return figuresPage().costTable()->table().rows.size() == 4; }));
        QVERIFY2(cardHeadline("costCard").startsWith(QStringLiteral("Twice the work, no additional series.")),
            qPrintable(cardHeadline("costCard")));
    }

    void supportsKeyboardNavigation()
    {
        m_lab->page().topology()->setFocus(Qt::TabFocusReason);
        m_student->key(Qt::Key_Right);
        QVERIFY(!inspector().node().isEmpty());
        m_student->key(Qt::Key_Escape);
        QCOMPARE(inspector().node(), QString());
        m_student->key(Qt::Key_2, Qt::ControlModifier);
        QVERIFY(m_student->tabToName(QStringLiteral("spreadChart")));
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Right);
        QCOMPARE(figuresPage().spreadChart()->currentStep(), 1);
        QCOMPARE(figuresPage().spreadTable()->currentIndex().row(), 1);
        QVERIFY(figuresPage().spreadChart()->accessibleDescription().contains(QStringLiteral("2 had it after")));
        // Enter rewinds to the selected point, when only the first member had the silence.
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Return);
        QVERIFY(!m_lab->page().rewind()->isLive());
        QVERIFY(m_student->waitFor(
            [&] { return cardHeadline("spreadCard").startsWith(QStringLiteral("At that time, 1 of 2 had it.")); }));
        m_lab->picture(QStringLiteral("figures-past"));
        m_student->key(Qt::Key_End, Qt::AltModifier);
        QVERIFY(
            m_student->waitFor([&] { return cardHeadline("spreadCard").startsWith(QStringLiteral("Both had it")); }));
        // Back to the tabs, and to the other page.
        const auto* tab = inspector().tabs()->button(QStringLiteral("figures"));
        for (int i = 0; i < 10 && QApplication::focusWidget() != tab; ++i)
            m_student->key(Qt::Key_Tab, Qt::ShiftModifier);
        QCOMPARE(QApplication::focusWidget(), tab);
        m_student->key(Qt::Key_Right);
        QVERIFY(comparePage().isVisible());
    }

    void shortcutTogglesCharts()
    {
        openClusterFigures();
        m_student->key(Qt::Key_L, Qt::ControlModifier);
        QVERIFY(!figuresPage().spreadChart()->isVisible());
        QVERIFY(figuresPage().spreadTable()->isVisible());
        m_student->key(Qt::Key_L, Qt::ControlModifier);
        QVERIFY(figuresPage().spreadChart()->isVisible());
    }

    void copiesTableAsCsv()
    {
        openClusterFigures();
        auto* card = m_lab->window().findChild<QWidget*>(QStringLiteral("spreadCard"));
        m_student->click(m_student->find<QPushButton>(QStringLiteral("copyCsv"), card));
        const auto lines = QGuiApplication::clipboard()->text().split(QStringLiteral("\r\n"));
        QCOMPARE(lines.size(), 4); // header, two rows, and an empty string after the last line break
        QVERIFY(lines[1].startsWith(QStringLiteral("1,0.0000,alertmanager-1,")));
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isWide");
        QTest::addColumn<double>("text");
        QTest::newRow("large") << QSize(1440, 900) << false << 1.0;
        QTest::newRow("wide") << QSize(1440, 900) << true << 1.0;
        QTest::newRow("small") << QSize(1024, 640) << false << 1.0;
        QTest::newRow("text-200") << QSize(1440, 900) << false << 2.0;
    }

    void capturesScreenshots()
    {
        QFETCH(QSize, size);
        QFETCH(bool, isWide);
        QFETCH(double, text);
        m_lab->window().resize(size);
        Theme::instance().setTextScale(text);
        openClusterFigures();
        m_lab->page().panes()->showPage(QStringLiteral("node"));
        if (auto* wide = m_student->find<QToolButton>(QStringLiteral("maximizePane")))
            wide->setChecked(isWide);
        const auto tag = QLatin1String(QTest::currentDataTag());
        m_lab->pictures(QStringLiteral("figures-%1").arg(tag));
        inspector().tabs()->setCurrent(QStringLiteral("compare"));
        m_lab->picture(QStringLiteral("compare-%1").arg(tag));
        Theme::instance().setTextScale(1);
        m_lab->window().resize(1440, 900);
        if (auto* wide = m_student->find<QToolButton>(QStringLiteral("maximizePane")))
            wide->setChecked(false);
    }

    /// Checks the table and marks that show when a silence reached each of ten Alertmanagers. Uses synthetic events,
    /// because ten real members would take too long to run. The Prometheus outage in these events is only for the
    /// screenshot.
    void showsPropagationAcrossTenMembers()
    {
        auto lab = std::make_shared<lab::Snapshot>();
        lab->startedAt = Time{std::chrono::seconds{1'767'225'600}};
        lab->now = lab->startedAt + std::chrono::seconds{64};
        for (int i = 1; i <= 10; ++i) {
            lab->nodes.push_back(test::sampleNode(("alertmanager-" + std::to_string(i)).c_str(),
                lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready"));
            lab->nodes.back().stateSince = lab->startedAt;
        }
        std::vector<Event> events;
        const auto addEvent = [&](double at, std::string node, const char* kind, Fields fields) {
            events.push_back({.id = events.size() + 1,
                .at = lab->startedAt + Duration(std::int64_t(at * 1e9)),
                .node = std::move(node),
                .kind = kind,
                .fields = std::move(fields),
                .reason = {},
                .text = {}});
        };
        for (int tick = 0; tick < 32; ++tick) {
            for (int server = 1; server <= 2; ++server) {
                const bool isDown = server == 2 && tick >= 18 && tick < 26;
                if (!isDown)
                    addEvent(2 * tick + 0.3 * server, "prometheus-" + std::to_string(server), kind::scrapeOk,
                        {{"job", std::string("a")}, {"instance", std::string("b")}, {"samples", std::int64_t{4312}},
                            {"bytes", std::int64_t{444'000}}});
            }
        }
        lab->nodes.push_back(
            test::sampleNode("prometheus-1", lab::NodeKind::Prometheus, lab::NodeState::Running, "up"));
        const Fields silence{{"id", std::string("s")}, {"matchers", std::string("{alertname=\"AppDown\"}")}};
        const std::array<std::pair<int, int>, 10> arrivalDelaysMs{
            {{4, 0}, {1, 21}, {5, 21}, {9, 22}, {3, 66}, {8, 67}, {7, 159}, {6, 219}, {10, 221}, {2, 421}}};
        for (const auto& [member, after] : arrivalDelaysMs)
            addEvent(20 + after / 1000.0, "alertmanager-" + std::to_string(member),
                after == 0 ? kind::silenceCreated : kind::silenceMerged, silence);
        FiguresPage page(m_lab->window().controller(), nullptr);
        tracking::AlertingModel model;
        for (const auto& event : events)
            model.add(event);
        page.addEvents(std::make_shared<const std::vector<Event>>(std::move(events)));
        page.resize(868, 640);
        const InspectionTarget inspected{.node = {},
            .view = nullptr,
            .snapshot = lab,
            .past = {},
            .deliveries = model.deliveries(),
            .gossip = model.gossip()};
        page.InspectorPage::setVisible(true);
        page.show(inspected);
        const auto& rows = page.spreadTable()->table().rows;
        QCOMPARE(rows.size(), 6);
        QCOMPARE(rows[1].cells, (QStringList{"4", "22 ms", "-1, -5, -9"}));
        QCOMPARE(rows[5].cells, (QStringList{"10", "421 ms", "-2"}));
        test::saveScreenshot(page, QStringLiteral("figures-ten"));
        page.spreadChart()->setCurrentStep(2);
        QCOMPARE(page.marks().size(), 10);
        QCOMPARE(page.marks().value(QStringLiteral("alertmanager-2")).text, QStringLiteral("421 ms"));
    }

    /// With the link cut, one member does not receive the silence, and the comparison shows it as missing.
    void reportsDisconnectedMember()
    {
        m_lab->window().controller().perform(
            {.fault = "partition", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
        const auto isCut = [&] {
            return std::ranges::any_of(m_student->snapshot()->links, [](const auto& link) { return link.cut; });
        };
        QVERIFY(m_student->waitFor(isCut));
        createSilence(QStringLiteral("OnlyHere"));
        openClusterFigures();
        QVERIFY(m_student->waitFor([&] {
            return cardHeadline("spreadCard") == QStringLiteral("1 of 2 have it. alertmanager-2 is disconnected.");
        }));
        m_lab->picture(QStringLiteral("figures-cut-off"));
        inspector().tabs()->setCurrent(QStringLiteral("compare"));
        const auto differs = [&] {
            const auto& rows = comparePage().tables().front()->table().rows;
            return !rows.isEmpty() && rows.front().isHighlighted &&
                rows.front().cells.contains(QStringLiteral("missing"));
        };
        QVERIFY(m_student->waitFor(differs));
        QVERIFY2(comparePage().summary().contains(QStringLiteral("differ")), qPrintable(comparePage().summary()));
        m_lab->pictures(QStringLiteral("compare-cut-off"));
    }

private:
    InspectorPanel& inspector() const { return *m_lab->page().inspector(); }
    FiguresPage& figuresPage() const { return *inspector().findChild<FiguresPage*>(); }
    ComparePage& comparePage() const { return *inspector().findChild<ComparePage*>(); }

    void openClusterFigures()
    {
        m_lab->page().select({});
        inspector().tabs()->setCurrent(QStringLiteral("figures"));
    }

    /// Returns the first line of the card's accessible description.
    QString cardHeadline(const char* card) const
    {
        return m_lab->window()
            .findChild<QWidget*>(QString::fromLatin1(card))
            ->accessibleDescription()
            .section(u'\n', 0, 0);
    }

    void createSilence(const QString& alert)
    {
        const auto now = QDateTime::fromMSecsSinceEpoch(unixMilliseconds(m_student->snapshot()->now)).toUTC();
        const QJsonObject matcher{{"name", "alertname"}, {"value", alert}, {"isRegex", false}, {"isEqual", true}};
        const QJsonObject silence{{"matchers", QJsonArray{matcher}}, {"startsAt", now.toString(Qt::ISODateWithMs)},
            {"endsAt", now.addSecs(3600).toString(Qt::ISODateWithMs)}, {"createdBy", "student"},
            {"comment", "to see it spread"}};
        int status = 0;
        m_lab->window().controller().request(QStringLiteral("alertmanager-1"), "POST", "/api/v2/silences",
            QJsonDocument(silence).toJson(), this,
            [&status](const LabController::Answer& response) { status = response.status; });
        QVERIFY(m_student->waitFor([&] { return status != 0; }));
        QCOMPARE(status, 200);
    }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(FiguresTest, "figures")
#include "figures_test.moc"
