#include "gui/kit/widgets/accessibility/button_accessible.h"

#include <QAbstractButton>
#include <QAccessibleWidget>
#include <QCheckBox>
#include <QPushButton>
#include <QRadioButton>
#include <QToolButton>

namespace halab::app {

namespace {

/// Accessible interface for buttons whose press, toggle and show-menu actions all call click().
class ButtonAccessible : public QAccessibleWidget {
public:
    explicit ButtonAccessible(QAbstractButton* button)
        : QAccessibleWidget(button, roleOf(button))
    {
    }

    QString text(QAccessible::Text kind) const override
    {
        const auto baseText = QAccessibleWidget::text(kind);
        return baseText.isEmpty() && kind == QAccessible::Name ? button()->text().remove(u'&') : baseText;
    }

    QAccessible::State state() const override
    {
        auto state = QAccessibleWidget::state();
        state.checkable = button()->isCheckable();
        state.checked = button()->isChecked();
        state.pressed = button()->isDown();
        state.hasPopup = menuOf(button()) != nullptr;
        return state;
    }

    QStringList actionNames() const override
    {
        if (!button()->isEnabled())
            return {};
        QStringList names{button()->isCheckable() ? toggleAction() : pressAction()};
        if (menuOf(button()))
            names << showMenuAction();
        return names << QAccessibleWidget::actionNames();
    }

    void doAction(const QString& action) override
    {
        if (action == pressAction() || action == toggleAction() || action == showMenuAction())
            button()->click();
        else
            QAccessibleWidget::doAction(action);
    }

private:
    QAbstractButton* button() const { return static_cast<QAbstractButton*>(widget()); }

    static QAccessible::Role roleOf(const QAbstractButton* button)
    {
        if (qobject_cast<const QRadioButton*>(button))
            return QAccessible::RadioButton;
        if (qobject_cast<const QCheckBox*>(button))
            return QAccessible::CheckBox;
        return menuOf(button) ? QAccessible::ButtonMenu : QAccessible::Button;
    }

    static const QMenu* menuOf(const QAbstractButton* button)
    {
        if (const auto* tool = qobject_cast<const QToolButton*>(button))
            return tool->menu();
        const auto* push = qobject_cast<const QPushButton*>(button);
        return push ? push->menu() : nullptr;
    }
};

QAccessibleInterface* createButtonAccessible(const QString&, QObject* object)
{
    auto* button = qobject_cast<QAbstractButton*>(object);
    return button ? new ButtonAccessible(button) : nullptr;
}

} // namespace

void installButtonAccessible()
{
    static const bool isInstalled = (QAccessible::installFactory(createButtonAccessible), true);
    Q_UNUSED(isInstalled);
}

} // namespace halab::app
