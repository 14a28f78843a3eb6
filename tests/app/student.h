#pragma once

// A student at the real window: clicks and types, counts the clicks, and waits for what should
// happen with a deadline. Everything goes through mouse and key events.

#include "app/waiting.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/step_card.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/views/topology/topology_view.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/shell/home_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"

#include <QApplication>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include <algorithm>
#include <functional>

namespace halab::test {

class Student {
public:
    explicit Student(app::MainWindow& window)
        : m_window(window)
    {
    }

    int clicks() const { return m_clicks; }

    bool waitFor(const std::function<bool()>& condition, int milliseconds = waitTimeoutMs)
    {
        return QTest::qWaitFor(condition, milliseconds);
    }

    lab::SnapshotPtr snapshot() const { return m_window.controller().snapshot(); }

    /// The current step's id; empty before the lab is ready.
    QString step() const
    {
        const auto shown = snapshot();
        if (!shown || shown->guide.currentStep < 0)
            return shown && shown->guide.finished ? QStringLiteral("finished") : QString();
        return QString::fromStdString(shown->guide.steps[std::size_t(shown->guide.currentStep)].id);
    }

    bool hasPassed(const QString& wanted) const
    {
        const auto shown = snapshot();
        return shown && std::ranges::any_of(shown->guide.steps, [&](const auto& one) {
            return one.id == wanted.toStdString() && one.state == lab::StepState::Passed;
        });
    }

    /// A step that time alone finishes can come and go between two looks of a slow window.
    std::function<bool()> hasComeTo(const QString& wanted) const
    {
        return [this, wanted, had = hasPassed(wanted)] { return step() == wanted || (!had && hasPassed(wanted)); };
    }

    bool reaches(const QString& wanted) { return waitFor(hasComeTo(wanted)); }

    /// Simulated time runs fast meanwhile, and on a slow machine for a while after it: only for a condition that stays true.
    bool hurryUntil(const std::function<bool()>& condition)
    {
        constexpr double fast = 20;
        auto& controller = m_window.controller();
        if (!controller.isSimulated()) // the checks of a lab on real time need a machine that keeps up
            return waitFor(condition);
        const double usual = controller.options().speed;
        controller.setSpeed(fast);
        const bool isThere = waitFor(condition);
        controller.setSpeed(usual);
        return isThere;
    }

    bool hurriesTo(const QString& wanted) { return hurryUntil(hasComeTo(wanted)); }

    /// Has the lab do the current step, and waits for the next one.
    bool getsStepSolved()
    {
        if (!waitFor([&] { return !step().isEmpty(); }))
            return false;
        const auto solved = step();
        m_window.controller().solveStep();
        return hurryUntil([&] { return !step().isEmpty() && step() != solved; });
    }

    /// The same with all steps before this one, or before "finished".
    bool getsSolvedUpTo(const QString& wanted)
    {
        while (step() != wanted && !hasPassed(wanted))
            if (step() == u"finished" || !getsStepSolved())
                return false;
        return true;
    }

    /// Until the lab has taken all that the window has sent to it, the inspector has the answer of its node, and
    /// nothing moves any more.
    void rest()
    {
        auto& controller = m_window.controller();
        if (controller.isOpen()) {
            QObject asker;
            bool isTaken = false; // the lab takes requests in their order
            controller.settings({}, &asker, [&](const lab::NodeSettings&) { isTaken = true; });
            QVERIFY2(waitFor([&] { return !controller.isOpen() || (isTaken && !isAsking()); }), story());
        }
        waitForStableLayout();
    }

    /// Until the lab has told how things stand after all that was done so far. The views may still wait for a message.
    bool hearsFromLab()
    {
        rest();
        const QSignalSpy told(&m_window.controller(), &app::LabController::rawSnapshotReceived);
        return waitFor([&] { return !told.isEmpty(); });
    }

    /// What went wrong, for a failure's message.
    const char* story() const
    {
        const auto shown = snapshot();
        if (!shown)
            return "no snapshot";
        QByteArray& text = m_story;
        text = "at step '" + step().toUtf8() + "'";
        text += " waiting for: " + QByteArray::fromStdString(shown->guide.waitingFor);
        for (const auto& one : shown->guide.steps)
            for (const auto& check : one.checks)
                text += "\n  " + QByteArray::fromStdString(one.id + "/" + check.id + ": " + std::string(verdictName(check.verdict)) + " " + check.text);
        for (const auto& node : shown->nodes)
            text += "\n  " + QByteArray::fromStdString(node.name + ": " + node.stateText + " " + node.address);
        return text.constData();
    }

    void click(QWidget* widget)
    {
        QVERIFY2(widget && widget->isVisible() && widget->isEnabled(), "the control is not there to be clicked");
        app::flushLayoutRequests(); // a control that has just appeared could shrink between press and release
        if (!widget->visibleRegion().contains(widget->rect().center()))
            waitForStableLayout(); // what is new scrolls into sight
        ++m_clicks;
        QTest::mouseClick(widget, Qt::LeftButton);
    }

    template <class T = QWidget>
    T* find(const QString& objectName, QWidget* within = nullptr) const
    {
        for (auto* widget : (within ? within : static_cast<QWidget*>(&m_window))->findChildren<T*>(objectName))
            if (widget->isVisible())
                return widget;
        return nullptr;
    }

    void clickNode(const QString& node)
    {
        auto* picture = m_window.labPage()->topology();
        ++m_clicks;
        QTest::mouseClick(picture, Qt::LeftButton, {}, picture->cardRect(node).center().toPoint());
    }

    /// Opens a page of the selected node, through "More" if its tab does not fit.
    void clickInspectorTab(const QString& id)
    {
        auto* tabs = m_window.labPage()->inspector()->tabs();
        if (m_window.labPage()->cluster()->isCluster() && !tabs->isVisible())
            click(m_window.labPage()->cluster()->sidePanel()->tabs().button(QStringLiteral("state")));
        waitForStableLayout();
        QVERIFY2(tabs->isVisible() && tabs->button(id), qPrintable(id));
        if (tabs->button(id)->isVisible())
            return click(tabs->button(id));
        m_clicks += 2;
        for (auto* action : tabs->findChild<QMenu*>()->actions())
            if (action->text() == tabs->button(id)->text())
                return action->trigger();
        QFAIL("the page is not in the menu");
    }

    /// Opens the pages of the node that is selected in the picture with Enter, and tabs to their tabs.
    bool tabToInspectorTabs()
    {
        if (m_window.labPage()->topology()->hasFocus())
            key(Qt::Key_Return);
        return tabTo([&](QWidget* widget) { return widget->parentWidget() == m_window.labPage()->inspector()->tabs(); });
    }

    /// Right click on a node, then a click on a line of its menu: two clicks.
    void chooseFromMenu(const QString& node, const QString& verb)
    {
        auto* picture = m_window.labPage()->topology();
        const QPoint at = picture->cardRect(node).center().toPoint();
        ++m_clicks;
        QTest::mouseMove(picture, at); // a menu listens only to a mouse that has moved since it opened
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, picture->mapToGlobal(at));
        QApplication::sendEvent(picture, &event);
        QMenu* menu = nullptr;
        QVERIFY(waitFor([&] { return (menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) != nullptr; }));
        for (auto* action : menu->actions()) {
            if (action->objectName() != verb)
                continue;
            ++m_clicks;
            QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(action).center());
            return;
        }
        QFAIL("the verb is not in the menu");
    }

    /// Has the lab do the current step: Ctrl+E asks, "Solve" agrees.
    void solveStep()
    {
        key(Qt::Key_E, Qt::ControlModifier);
        if (auto* solve = find(QStringLiteral("solveNow")))
            click(solve);
    }

    /// A key for whatever has the focus now.
    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        comeBack();
        QWidget* target = QApplication::activePopupWidget();
        if (!target)
            target = QApplication::focusWidget();
        if (!target)
            target = &m_window;
        QTest::keyClick(target, key, modifiers);
    }

    void type(const QString& text)
    {
        QVERIFY(QApplication::focusWidget());
        QTest::keyClicks(QApplication::focusWidget(), text);
    }

    /// Tab until `wanted` says that the right control has the focus.
    bool tabTo(const std::function<bool(QWidget*)>& wanted, int steps = 120)
    {
        comeBack();
        QStringList way;
        for (int i = 0; i < steps; ++i) {
            auto* now = QApplication::focusWidget();
            if (now && wanted(now))
                return true;
            way << (now ? QString::fromLatin1(now->metaObject()->className()) + u' ' + now->objectName() + u' ' + now->accessibleName() : QStringLiteral("nothing"));
            key(Qt::Key_Tab);
        }
        qWarning().noquote() << "Tab went:" << way.mid(0, 40).join(QStringLiteral(" > "));
        return false;
    }

    bool tabToName(const QString& objectName)
    {
        return tabTo([&](QWidget* widget) { return widget->objectName() == objectName; });
    }

    app::MainWindow& window() { return m_window; }

    /// After a dialog or a menu has gone: the offscreen platform has no window manager that would
    /// make the window the active one again.
    void comeBack()
    {
        if (QApplication::activePopupWidget() || QApplication::activeModalWidget() || m_window.isActiveWindow())
            return;
        m_window.activateWindow();
        QVERIFY(waitFor([&] { return m_window.isActiveWindow(); }));
    }

private:
    /// In a pause an answer waits for the message that hangs in the air.
    bool isAsking() const
    {
        const auto* inspector = m_window.labPage()->inspector();
        const auto* cards = inspector->cards();
        if (!cards || !cards->isVisible() || (m_window.controller().isPaused() && m_window.controller().hasDelayedUpdates()))
            return false;
        const auto asking = app::ApiCardPage::tr("Asking %1…").arg(inspector->node());
        return std::ranges::any_of(cards->findChildren<app::WrapLabel*>(),
            [&](const app::WrapLabel* label) { return label->isVisible() && label->text() == asking; });
    }

    app::MainWindow& m_window;
    int m_clicks = 0;
    mutable QByteArray m_story; ///< keeps what story() returned
};

} // namespace halab::test
