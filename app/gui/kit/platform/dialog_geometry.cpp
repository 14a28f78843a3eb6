#include "gui/kit/platform/dialog_geometry.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QMessageBox>
#include <QScrollArea>

namespace halab::app {

namespace {

constexpr char dialogScrollAreaName[] = "scrolledDialog";

void makeDialogScrollable(QWidget& dialog)
{
    auto* focus = dialog.focusWidget();
    auto* content = new QWidget;
    content->setLayout(dialog.layout());
    auto* area = new QScrollArea(&dialog);
    area->setObjectName(dialogScrollAreaName);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(content);
    auto* column = new QVBoxLayout(&dialog);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(area);
    area->show();
    if (focus)
        focus->setFocus(Qt::OtherFocusReason);
}

/// Resizes `dialog` to fit into `available`, and makes it scrollable if its content is too large. Resizing takes two
/// passes, because the height of wrapped text is known only once the width is set.
void resizeDialogToFit(QWidget& dialog, const QSize& available)
{
    if (dialog.width() > available.width())
        for (auto* form : dialog.findChildren<QFormLayout*>())
            form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    dialog.layout()->setSizeConstraint(QLayout::SetNoConstraint);
    dialog.setMinimumSize(1, 1);
    dialog.resize(dialog.size().boundedTo(available));
    dialog.layout()->setGeometry(dialog.rect());
    const auto needed = dialog.layout()->totalMinimumSize();
    dialog.resize(dialog.size().expandedTo(needed).boundedTo(available));
    if (needed.boundedTo(available) != needed)
        makeDialogScrollable(dialog);
}

} // namespace

void hideDuplicateTitle(QWidget& dialog)
{
    for (auto* label : dialog.findChildren<QLabel*>(Qt::FindDirectChildrenOnly))
        if (!label->text().isEmpty() && label->text() == dialog.windowTitle())
            label->hide();
}

void fitDialogInto(QWidget& dialog, const QRect& available)
{
    constexpr int buttonMargins = 40;
    for (auto* buttons : dialog.findChildren<QDialogButtonBox*>())
        if (buttons->minimumSizeHint().width() + buttonMargins > available.width())
            buttons->setOrientation(Qt::Vertical);
    const bool sizesItself = qobject_cast<QMessageBox*>(&dialog) || !dialog.layout();
    // There may be more space now.
    if (const auto* area = dialog.findChild<QScrollArea*>(dialogScrollAreaName))
        dialog.resize(QSize(dialog.width(), area->widget()->minimumSizeHint().height()).boundedTo(available.size()));
    else if (!sizesItself &&
        (dialog.size().boundedTo(available.size()) != dialog.size() ||
            dialog.layout()->totalMinimumSize().height() > dialog.height()))
        resizeDialogToFit(dialog, available.size());
    if (auto geometry = dialog.geometry(); !available.contains(geometry)) {
        geometry.moveCenter(available.center());
        dialog.setGeometry(geometry);
    }
}

} // namespace halab::app
