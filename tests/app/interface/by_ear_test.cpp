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
class FakeScreenReader {
public:
    explicit FakeScreenReader(LabWindow& lab)
        : m_root(QAccessible::queryAccessibleInterface(&lab.window()))
        , m_student(lab.window())
    {
        QObject::connect(lab.page().announcer(), &Announcer::announced, &lab.window(),
            [this](const QString& text) { m_announcements << text; });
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
        QAccessibleInterface* element = nullptr;
        if (!m_student.waitFor([&] { return (element = find(name, role)) != nullptr; }))
            return false;
        auto* actions = element->actionInterface();
        if (!actions)
            return false;
        const auto names = actions->actionNames();
        for (const auto& actionName :
            {QAccessibleActionInterface::pressAction(), QAccessibleActionInterface::toggleAction()})
            if (names.contains(actionName)) {
                actions->doAction(actionName);
                return true;
            }
        return false;
    }

    bool waitForAnnouncement(const QString& text)
    {
        return m_student.waitFor([&] { return m_announcements.join(u'\n').contains(text); });
    }

    const QStringList& announcements() const { return m_announcements; }

private:
    static bool isUsable(const QAccessibleInterface& element)
    {
        const auto state = element.state();
        return !state.invisible && !state.disabled && !state.invalid;
    }

    static QAccessibleInterface* findIn(QAccessibleInterface* element, const QString& name, QAccessible::Role role)
    {
        if (!element || !element->isValid() || !isUsable(*element))
            return nullptr;
        if (element->text(QAccessible::Name).remove(u'&') == name &&
            (role == QAccessible::NoRole || element->role() == role) && element->actionInterface() &&
            !element->actionInterface()->actionNames().isEmpty())
            return element;
        for (int i = 0; i < element->childCount(); ++i)
            if (auto* found = findIn(element->child(i), name, role))
                return found;
        return nullptr;
    }

    QAccessibleInterface* m_root;
    Student m_student; ///< The helper that drives the UI in tests. This class uses only its wait functions.
    QStringList m_announcements;
};

} // namespace by_ear

class ScreenReaderWalkthroughTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void completesSilenceSyncExercise()
    {
        LabWindow lab;
        by_ear::FakeScreenReader reader(lab);
        const auto transcript = [&] { return qPrintable(reader.announcements().join(u'\n')); };
        QVERIFY(reader.press(firstExerciseName(lab)));
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("Step 1 of 4: Create a silence on alertmanager-2")),
            transcript());

        QVERIFY(reader.press(QStringLiteral("alertmanager-2"), QAccessible::ListItem));
        QVERIFY(reader.press(QStringLiteral("Silences")));
        QVERIFY(reader.press(QStringLiteral("New silence…")));
        QVERIFY(reader.press(QStringLiteral("Create")));
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("Step 2 of 4")), transcript());
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("have the same ID")), transcript());

        QVERIFY(reader.press(QStringLiteral("alertmanager-1"), QAccessible::ListItem));
        QVERIFY(reader.press(QStringLiteral("How did alertmanager-1 get the silence? "
                                            "alertmanager-2 sent it directly")));
        QVERIFY(reader.press(QStringLiteral("Send a test alert")));
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("Step 3 of 4")), transcript());

        QVERIFY(reader.press(expireButtonName(lab)));
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("Step 4 of 4")), transcript());

        QVERIFY(reader.press(QStringLiteral("Send a test alert")));
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("Finished: ")), transcript());
        QVERIFY2(reader.waitForAnnouncement(QStringLiteral("of 100 points")), transcript());
    }

private:
    /// Returns the accessible name of the first exercise on the start page.
    static QString firstExerciseName(LabWindow& lab)
    {
        auto* row = lab.window().findChild<QAbstractButton*>(QStringLiteral("lab:silence-sync"));
        return row ? QAccessible::queryAccessibleInterface(row)->text(QAccessible::Name) : QString();
    }

    /// Waits for the Expire button and returns its accessible name, which contains the silence ID.
    static QString expireButtonName(LabWindow& lab)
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

HALAB_TEST(ScreenReaderWalkthroughTest, "by_ear")
#include "by_ear_test.moc"
