// Completes the first exercise through the accessibility interface alone, as a screen reader user would.

#include "app/lab_window.h"
#include "gui/views/accessibility/announcer.h"
#include "support/registry.h"

#include <QAccessible>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace by_ear {

/// Operates the window through QAccessible and records its announcements.
class Listener {
public:
    explicit Listener(LabWindow& lab)
        : m_root(QAccessible::queryAccessibleInterface(&lab.window()))
        , m_student(lab.window())
    {
        QObject::connect(
            lab.page().announcer(), &Announcer::said, &lab.window(), [this](const QString& text) { m_heard << text; });
    }

    /// Returns the first visible, enabled element with this name and an action, or nullptr. Searches an open menu or
    /// dialog first.
    QAccessibleInterface* find(const QString& name, QAccessible::Role role = QAccessible::NoRole) const
    {
        for (QWidget* top : {QApplication::activePopupWidget(), QApplication::activeModalWidget()})
            if (top)
                if (auto* found = findIn(QAccessible::queryAccessibleInterface(top), name, role))
                    return found;
        return findIn(m_root, name, role);
    }

    // Waits for the element, then presses or toggles it. Returns false if that is not possible.
    bool press(const QString& name, QAccessible::Role role = QAccessible::NoRole)
    {
        QAccessibleInterface* thing = nullptr;
        if (!m_student.waitFor([&] { return (thing = find(name, role)) != nullptr; }))
            return false;
        auto* actions = thing->actionInterface();
        if (!actions)
            return false;
        const auto names = actions->actionNames();
        for (const auto& wanted :
            {QAccessibleActionInterface::pressAction(), QAccessibleActionInterface::toggleAction()})
            if (names.contains(wanted)) {
                actions->doAction(wanted);
                return true;
            }
        return false;
    }

    bool hears(const QString& words)
    {
        return m_student.waitFor([&] { return m_heard.join(u'\n').contains(words); });
    }

    const QStringList& heard() const { return m_heard; }

private:
    static bool isUsable(const QAccessibleInterface& thing)
    {
        const auto state = thing.state();
        return !state.invisible && !state.disabled && !state.invalid;
    }

    static QAccessibleInterface* findIn(QAccessibleInterface* thing, const QString& name, QAccessible::Role role)
    {
        if (!thing || !thing->isValid() || !isUsable(*thing))
            return nullptr;
        if (thing->text(QAccessible::Name).remove(u'&') == name &&
            (role == QAccessible::NoRole || thing->role() == role) && thing->actionInterface() &&
            !thing->actionInterface()->actionNames().isEmpty())
            return thing;
        for (int i = 0; i < thing->childCount(); ++i)
            if (auto* found = findIn(thing->child(i), name, role))
                return found;
        return nullptr;
    }

    QAccessibleInterface* m_root;
    Student m_student; ///< used only for waiting
    QStringList m_heard;
};

} // namespace by_ear

class ByEarTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void aSilenceTravels()
    {
        LabWindow lab;
        by_ear::Listener listener(lab);
        const auto told = [&] { return qPrintable(listener.heard().join(u'\n')); };
        QVERIFY(listener.press(titleOf(lab)));
        QVERIFY2(listener.hears(QStringLiteral("Step 1 of 4: Create a silence on alertmanager-2")), told());

        QVERIFY(listener.press(QStringLiteral("alertmanager-2"), QAccessible::ListItem));
        QVERIFY(listener.press(QStringLiteral("Silences")));
        QVERIFY(listener.press(QStringLiteral("New silence…")));
        QVERIFY(listener.press(QStringLiteral("Create")));
        QVERIFY2(listener.hears(QStringLiteral("Step 2 of 4")), told());
        QVERIFY2(listener.hears(QStringLiteral("have the same ID")), told());

        QVERIFY(listener.press(QStringLiteral("alertmanager-1"), QAccessible::ListItem));
        QVERIFY(listener.press(QStringLiteral("How did alertmanager-1 get the silence? "
                                              "alertmanager-2 sent it directly (this is called gossip)")));
        QVERIFY2(listener.hears(QStringLiteral("Step 3 of 4")), told());

        QVERIFY(listener.press(expireName(lab)));
        QVERIFY2(listener.hears(QStringLiteral("Step 4 of 4")), told());

        QVERIFY(listener.press(QStringLiteral("Send a test alert")));
        QVERIFY2(listener.hears(QStringLiteral("Finished: ")), told());
        QVERIFY2(listener.hears(QStringLiteral("of 100 points")), told());
    }

private:
    /// Returns the accessible name of the first exercise on the start page.
    static QString titleOf(LabWindow& lab)
    {
        auto* row = lab.window().findChild<QAbstractButton*>(QStringLiteral("lab:silence-sync"));
        return row ? QAccessible::queryAccessibleInterface(row)->text(QAccessible::Name) : QString();
    }

    /// Waits for the Expire button and returns its accessible name, which contains the silence ID.
    static QString expireName(LabWindow& lab)
    {
        QAbstractButton* button = nullptr;
        [&] {
            QVERIFY(test::waitFor([&] {
                return (button = lab.window().findChild<QAbstractButton*>(QStringLiteral("expire"))) &&
                    button->isVisible();
            }));
        }();
        return button ? QAccessible::queryAccessibleInterface(button)->text(QAccessible::Name) : QString();
    }
};

HALAB_TEST(ByEarTest, "by_ear")
#include "by_ear_test.moc"
