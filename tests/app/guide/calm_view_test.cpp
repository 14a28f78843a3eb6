// Tests the calm view of the chapter Foundations in the real window: what a step shows, and that this is enough to
// solve it by mouse, by keyboard and on a phone.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "cluster/nodes/faults.h"
#include "common/glossary.h"
#include "exercise/question.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "host/world.h"
#include "lab/action_wording.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "support/small_lab.h"
#include "support/sweep.h"

#include <QAccessible>
#include <QComboBox>
#include <QDir>
#include <QLineEdit>
#include <QPainter>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <memory>

using namespace halab;
using namespace halab::app;

class CalmViewTest : public QObject {
    Q_OBJECT

    static constexpr QSize laptopSize{1366, 768}, phoneSize{390, 844};

    static QStringList foundations()
    {
        return {"silence-sync", "lose-one-prometheus", "three-ways-to-leave", "when-will-it-ring"};
    }
    static Result<lab::Exercise> load(const QString& folder)
    {
        return lab::loadExercise(makeMachineHost()->host().disk(), folder.toStdString());
    }
    static Result<lab::Exercise> loadCourseLab(const QString& name)
    {
        return load(test::LabWindow::labs() + '/' + name);
    }

    void open(const QString& name, const QSize& size = laptopSize)
    {
        m_lab.reset();
        m_lab = std::make_unique<test::LabWindow>(size);
        m_student = std::make_unique<test::Student>(m_lab->window());
        m_lab->open(name);
        m_student->rest();
    }
    LabPage& page() const { return m_lab->page(); }
    TopologyView& topology() const { return *page().topology(); }
    QWidget* find(const QString& name) const { return m_student->find(name); }
    QWidget* waitForControl(const QString& name) const
    {
        m_student->waitFor([&] { return find(name) != nullptr; });
        return find(name);
    }

    QRect inWindow(const QWidget& widget) const { return {widget.mapTo(&m_lab->window(), QPoint()), widget.size()}; }
    std::map<std::string, QRect> cardsInWindow() const
    {
        std::map<std::string, QRect> cards;
        for (const auto& node : topology().plan().nodes)
            cards[node.name] =
                topology().cardRect(node.name.c_str()).toRect().translated(inWindow(topology()).topLeft());
        return cards;
    }
    /// Returns the nodes other than `except` whose cards `widget` covers.
    QStringList cardsCoveredBy(const QWidget& widget, const std::string& except = {}) const
    {
        QStringList names;
        for (const auto& [name, card] : cardsInWindow())
            if (name != except && card.intersects(inWindow(widget)))
                names << name.c_str();
        return names;
    }

    /// Returns the names of what the student can click or type into, including the cards.
    QStringList controls() const
    {
        QStringList names;
        for (const auto* widget : m_lab->window().findChildren<QWidget*>())
            if (widget->isVisible() && widget->isEnabled() &&
                (qobject_cast<const QAbstractButton*>(widget) || qobject_cast<const QComboBox*>(widget) ||
                    qobject_cast<const QLineEdit*>(widget)))
                names << widget->objectName();
        for (const auto& node : topology().plan().nodes)
            names << node.name.c_str();
        return names;
    }
    /// Returns all text that the window paints. The picture is painted apart, because the window has it as a pixmap.
    QString paintedText() const
    {
        test::TextRecordingDevice recorder(m_lab->window());
        m_lab->window().render(&recorder);
        QPainter painter(&recorder);
        topology().paintEntireScene(painter);
        QStringList texts;
        for (const auto& painted : recorder.texts())
            texts << painted.text;
        return texts.join(' ');
    }

    /// Returns the step's text, its hints and the advice of its checks.
    static std::string allTextsOf(const lab::Step& step)
    {
        auto texts = step.text;
        for (const auto& hint : step.hints)
            texts += '\n' + hint.say;
        for (const auto& pause : step.pauses)
            texts += '\n' + pause.say;
        for (const auto& check : step.checks) {
            for (const auto& feedback : check.feedback)
                texts += '\n' + feedback.say;
            for (const auto* question : check.predicate->questions())
                for (const auto& [choice, reply] : question->wrongChoiceFeedback)
                    texts += '\n' + reply;
        }
        return texts;
    }

    /// Returns what the texts of `step` name, although it is neither visible nor one click away.
    static QStringList findUnreachable(const lab::Step& step, const lab::StepStage& stage)
    {
        using enum lab::WindowPart;
        QStringList out;
        const auto texts = allTextsOf(step);
        for (const auto& node : stage.calm->hiddenNodes)
            if (texts.contains(node))
                out << node.c_str();
        if (texts.contains("position ") && !lab::isRevealed(stage.calm, Positions))
            out << "positions";
        for (const auto& action : lab::findTextActions(texts)) {
            const bool namesPage = !action.arguments.empty() && action.verb != "play" && !lab::faultNamed(action.verb);
            const auto button =
                namesPage ? lab::findCardButton("{{do " + action.verb + " node}}") : std::optional<lab::CardButton>();
            const bool isPageOffered =
                lab::isRevealed(stage.calm, Tabs) || stage.page.empty() || (button && button->page == stage.page);
            const bool needsTimeline = action.verb == "events" || action.verb == "samples";
            if ((lab::faultNamed(action.verb) && !lab::isRevealed(stage.calm, Faults)) ||
                (namesPage && !isPageOffered) || (needsTimeline && !lab::isRevealed(stage.calm, Story)))
                out << action.verb.c_str();
        }
        return out;
    }

    /// Verifies that the cards are where they are once all nodes, the pane and the legend have appeared.
    void verifyCardsKeepTheirPlaces(const lab::CalmStage& stage)
    {
        const auto before = cardsInWindow();
        auto later = stage;
        later.hiddenNodes.clear();
        later.parts.insert({lab::WindowPart::Story, lab::WindowPart::Legend});
        page().run()->setCalmStage(later);
        flushLayoutRequests();
        const auto after = cardsInWindow();
        page().run()->setCalmStage(stage);
        QCOMPARE(after.size(), before.size() + stage.hiddenNodes.size());
        for (const auto& [name, card] : before)
            QCOMPARE(after.at(name), card);
    }

    void showGuide()
    {
        if (!page().panes()->showsGuide())
            m_student->click(page().panes()->tabs()->button("guide"));
    }
    /// Taps the node's name in the step's text, by activating its link.
    void tapNameInGuide(const std::string& node)
    {
        auto* text = page().guide()->currentCard()->findChild<TermLabel*>();
        const auto link = QRegularExpression(QString("href=\"([^\"]+)\"[^>]*><b>%1</b>").arg(node.c_str()))
                              .match(static_cast<QLabel*>(text)->text());
        QVERIFY2(text->isVisible() && link.hasMatch(), node.c_str());
        Q_EMIT text->linkActivated(link.captured(1));
        m_student->rest();
    }

    void pressCardButton(const lab::CardButton& action)
    {
        if (!page().panes()->showsTopology())
            tapNameInGuide(action.node);
        auto* button = waitForControl("cardButton");
        QVERIFY2(button && inWindow(topology()).contains(inWindow(*button)), m_student->story());
        QCOMPARE(cardsCoveredBy(*button, action.node), QStringList());
        const int margin = page().panes()->isTabbed() ? Theme::letter() : 0;
        const auto card = cardsInWindow().at(action.node);
        QVERIFY(margin > 0 ? card.adjusted(-margin, -margin, margin, margin).intersects(inWindow(*button))
                           : card.contains(inWindow(*button)));
        m_student->click(button);
        if (action.kind != lab::CardButton::Kind::NewSilence)
            return;
        m_student->rest();
        QVERIFY(find("cardForm") && m_lab->window().rect().contains(inWindow(*find("cardForm"))));
        QCOMPARE(cardsCoveredBy(*find("cardForm")), QStringList());
        m_student->click(find("create"));
    }

    /// Does the current step with the card's button and the guide, and goes on after the exercise's pauses.
    void solveByHand(const lab::Step& step, const lab::StepView& view)
    {
        auto& controller = m_lab->window().controller();
        if (view.stage.button)
            pressCardButton(*view.stage.button);
        if (!view.playButtonText.empty()) {
            showGuide();
            m_student->click(find("play"));
            QVERIFY(page().panes()->showsTopology());
        }
        for (const auto& action : step.solve)
            if (action.kind == lab::Action::Kind::Answer) // a prediction may be wrong
                controller.answerQuestion(action.id.c_str(), step.kind.isPrediction ? "1" : action.value.c_str());
        const auto isDone = [&] {
            if (controller.pauseReason().byLab && !controller.pauseReason().text.empty())
                controller.setPaused(false);
            return m_student->hasPassed(step.id.c_str());
        };
        QVERIFY2(m_student->hurryUntil(isDone), m_student->story());
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }
    void init()
    {
        QSettings().clear();
        for (const auto* key : {"details", "showEverything"})
            QSettings().setValue(key, false);
        QSettings().setValue("labPauses", true);
    }
    void cleanup() { m_lab.reset(); }

    void firstScreenHasFewControlsAndExplainsItsTerms()
    {
        open("silence-sync");
        QVERIFY2(controls().size() <= 10, qPrintable(controls().join(", ")));
        QVERIFY(controls().contains("cardButton") && !controls().contains("webhook"));
        const auto text = paintedText();
        QVERIFY2(text.contains("gossip") && text.contains("no alerts"), qPrintable(text));
        for (const auto* term : {"loopback", "simulated", "position", "log entry", "127.", "×1", "production"})
            QVERIFY2(!text.contains(term, Qt::CaseInsensitive), term);
        const auto explanations = page().guide()->currentCard()->findChild<TermLabel*>()->accessibleDescription();
        for (const auto& use : Glossary::instance().findOccurrences(text)) {
            const auto& term = Glossary::instance().terms().at(use.termIndex);
            QVERIFY2(explanations.contains(term.text), qPrintable(term.name));
        }
        m_lab->pictures("calm-first-step");
    }

    void everyStepCanBeSolved_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QSize>("size");
        for (const auto& name : foundations())
            for (const auto size : {laptopSize, phoneSize})
                if (test::isWholeSweep() || test::isWorkshopLab(name))
                    QTest::addRow("%s, %d", qPrintable(name), size.width()) << name << size;
    }

    void everyStepCanBeSolved()
    {
        QFETCH(const QString, name);
        QFETCH(const QSize, size);
        const auto exercise = loadCourseLab(name);
        QVERIFY(exercise.has_value());
        open(name, size);
        for (std::size_t i = 0; i < exercise->steps.size() && !QTest::currentTestFailed(); ++i) {
            const auto& step = exercise->steps[i];
            m_student->rest();
            const auto view = m_student->snapshot()->guide.steps[i];
            QVERIFY(view.stage.calm && page().panes()->showsGuide());
            QCOMPARE(findUnreachable(step, view.stage), QStringList());
            QCOMPARE(page().bottomPane()->findPage("story")->page->isVisible() || find("tab:story") != nullptr,
                lab::isRevealed(view.stage.calm, lab::WindowPart::Story));
            if (size == laptopSize && page().bottomPane()->isBlank())
                verifyCardsKeepTheirPlaces(*view.stage.calm);
            if (qEnvironmentVariableIsSet("HALAB_ALL_SCREENSHOTS"))
                m_lab->picture(QString("calm-%1-%2-%3").arg(name).arg(size.width()).arg(i + 1));
            solveByHand(step, view);
            if (!page().panes()->showsGuide())
                m_student->click(waitForControl("pauseGoOn"));
            m_student->click(waitForControl("nextStep"));
        }
        QVERIFY2(m_student->hurriesTo("finished"), m_student->story());
        QCOMPARE(m_student->snapshot()->guide.score, 100);
    }

    void showEverythingIsRemembered()
    {
        open("silence-sync");
        const auto showsEverything = [this] {
            m_student->rest();
            const auto names = controls();
            return std::ranges::all_of(QStringList{"webhook", "tab:story", "pause", "speed", "details", "production"},
                [&](const QString& name) { return names.contains(name); });
        };
        m_student->click(find("showEverything"));
        QVERIFY(showsEverything() && paintedText().contains("position 0"));
        open("lose-one-prometheus");
        QVERIFY(find("tab:story") && !find("showEverything"));
        open("silence-sync");
        QVERIFY(showsEverything());

        auto* menu = m_student->find<QToolButton>("more")->menu();
        Q_EMIT menu->aboutToShow();
        const auto actions = menu->actions();
        const auto entry = std::ranges::find(actions, "Show everything", &QAction::text);
        QVERIFY(entry != actions.end() && (*entry)->isChecked());
        (*entry)->trigger();
        QVERIFY(!showsEverything() && find("showEverything"));
        m_student->key(Qt::Key_F7);
        QVERIFY(showsEverything());
    }

    void keyboardAndScreenReaderReachEverything()
    {
        open("silence-sync");
        QVERIFY(m_student->tabToName("showEverything"));
        QVERIFY(m_student->tabToName("cardButton"));
        QVERIFY(page().bottomPane()->isBlank()); // although Tab has passed a card
        QCOMPARE(QAccessible::queryAccessibleInterface(find("cardButton"))->text(QAccessible::Name),
            "New silence…, alertmanager-2");
        m_student->key(Qt::Key_Space);
        QCOMPARE(QApplication::focusWidget(), find("matchers"));
        m_student->key(Qt::Key_Escape);
        QVERIFY(!find("cardForm") && topology().hasFocus());

        m_student->key(Qt::Key_Return);
        QVERIFY(find("tab:silences") && !find("tab:config") && !find("nodeActions"));
        m_student->key(Qt::Key_L, Qt::ControlModifier); // the table has no cards
        QVERIFY(m_student->tabToName("cardButton"));
        m_student->key(Qt::Key_Space);
        m_student->key(Qt::Key_Return);
        QVERIFY2(m_student->waitFor([&] { return find("goOn") != nullptr; }), m_student->story());
    }

    void hiddenNodeAppearsWhenSomethingHappensToIt()
    {
        open("silence-sync");
        m_lab->window().controller().perform({.fault = "stop", .node = "webhook", .otherNode = {}});
        QVERIFY(m_student->waitFor([&] { return cardsInWindow().contains("webhook"); }));
    }

    /// The step accepts either server. Its button must not ask for the second one, too.
    void buttonDisappearsOnceAnotherNodeHasServed()
    {
        open("lose-one-prometheus");
        QVERIFY(m_student->getsSolvedUpTo("stop"));
        m_student->click(waitForControl("nextStep"));
        QVERIFY(waitForControl("cardButton"));
        m_student->clickNode("prometheus-1");
        QVERIFY(!page().bottomPane()->isBlank());
        m_student->click(find("verb:Stop"));
        QVERIFY(page().bottomPane()->isBlank()); // the pages of a stopped node are empty
        QVERIFY(m_student->waitFor([&] { return !find("cardButton"); }));
        QCOMPARE(m_student->step(), "stop");
    }

    void expireButtonAsksWhichOfSeveralSilences()
    {
        open("silence-sync");
        m_lab->window().controller().setLabPauses(false);
        QVERIFY(m_student->getsSolvedUpTo("expire"));
        QVERIFY(m_student->waitFor([&] { // the guide may show a finished step later than the snapshot does
            if (auto* next = find("nextStep"))
                m_student->click(next);
            return find("cardButton") != nullptr;
        }));
        m_lab->window().controller().request("alertmanager-1", "POST", "/api/v2/silences",
            R"({"matchers": [{"name": "job", "value": "db", "isRegex": false}], "startsAt": "2000-01-01T00:00:00Z",
                "endsAt": "2100-01-01T00:00:00Z", "createdBy": "test", "comment": "another one"})",
            this, [](const LabAccess::Answer&) {});
        const auto activeCount = [&] { return m_student->snapshot()->nodes.front().silencesActive; };
        QVERIFY(m_student->waitFor([&] { return activeCount() == 2; }));
        m_student->click(waitForControl("cardButton"));
        QVERIFY(waitForControl("expire"));
        QVERIFY(m_student->hearsFromLab());
        QCOMPARE(activeCount(), 2);
    }

    void phoneShowsPictureWhenLabPausesForPacket()
    {
        open("silence-sync", phoneSize);
        tapNameInGuide("alertmanager-1");
        QVERIFY(page().panes()->showsTopology());
        QCOMPARE(topology().selectedNode(), "alertmanager-1");
        m_student->clickNode("alertmanager-2");
        m_student->click(find("newSilence"));
        QVERIFY(!page().panes()->showsTopology());
        m_student->click(waitForControl("create"));
        QVERIFY(waitForControl("goOn") && page().panes()->showsTopology());
    }

    void tryItIsWholeOrClosed_data()
    {
        QTest::addColumn<int>("height");
        QTest::addColumn<bool>("isOpen");
        QTest::newRow("laptop") << 640 << false;
        QTest::newRow("large screen") << 1200 << true;
    }

    void tryItIsWholeOrClosed()
    {
        QFETCH(const int, height);
        QFETCH(const bool, isOpen);
        open("silence-sync");
        m_lab->window().controller().setLabPauses(false);
        QVERIFY(m_student->getsSolvedUpTo("look"));
        auto guide = m_student->snapshot()->guide; // a simulated lab has no commands
        const auto step = loadCourseLab("silence-sync").value().steps[1];
        guide.steps[1].tryCommand = step.tryCommand;
        guide.steps[1].tryLook = step.tryLook;
        GuidePanel panel;
        panel.resize(360, height);
        panel.setVisible(true);
        panel.show(guide);
        panel.reviewStep(1);
        test::waitForStableLayout();
        const auto* look = panel.findChild<QWidget*>("tryItLook");
        QCOMPARE(look->isVisible(), isOpen);
        if (!isOpen)
            panel.findChild<QToolButton*>("tryIt")->click();
        test::waitForStableLayout();
        QCOMPARE(look->visibleRegion().boundingRect(), look->rect());
    }

    void everyExerciseHasCalmView()
    {
        for (const auto& name : QDir(test::LabWindow::labs()).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            for (const auto exercise = loadCourseLab(name); const auto& step : exercise.value().steps)
                QVERIFY2(step.stage.calm.has_value() == !exercise->incident, qPrintable(name));
        open("tell-every-one"); // its first step does not refer to the pane
        QVERIFY(!find("tab:story") && find("speed") && find("showEverything"));
    }

    void rejectsWrongRevealKey_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("message");
        QTest::newRow("step") << QByteArray("{strat: {parts: story}}") << "strat";
        QTest::newRow("node") << QByteArray("{start: {nodes: [pager]}}") << "this lab has no node “pager”";
        QTest::newRow("part") << QByteArray("{start: {parts: [tab]}}") << "no part “tab”; its parts are story, tabs";
        QTest::newRow("key") << QByteArray("{start: {panes: [story]}}") << "panes";
        QTest::newRow("list") << QByteArray("[story]") << "“reveal”";
    }

    void rejectsWrongRevealKey()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const QString, message);
        const QTemporaryDir folder;
        QVERIFY(test::writeSmallLab(folder.path(), "reveal: " + value));
        const auto exercise = load(folder.path());
        QVERIFY(!exercise.has_value());
        QVERIFY2(QString::fromStdString(exercise.error().message).contains(message), exercise.error().message.c_str());
    }

private:
    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;
};

HALAB_TEST(CalmViewTest, "calm_view")
#include "calm_view_test.moc"
