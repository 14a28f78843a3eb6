#include "gui/kit/platform/dialog_room.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QMessageBox>
#include <QScrollArea>

namespace halab::app {

namespace dialog_room_detail {

constexpr char scrolled[] = "scrolledDialog";

void scroll(QWidget& dialog)
{
    auto* focus = dialog.focusWidget();
    auto* content = new QWidget;
    content->setLayout(dialog.layout());
    auto* area = new QScrollArea(&dialog);
    area->setObjectName(scrolled);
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

/// Resizes in two passes, because the height of wrapped text is known only once its width is set.
void reshape(QWidget& dialog, const QSize& room)
{
    if (dialog.width() > room.width())
        for (auto* form : dialog.findChildren<QFormLayout*>())
            form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    dialog.layout()->setSizeConstraint(QLayout::SetNoConstraint);
    dialog.setMinimumSize(1, 1);
    dialog.resize(dialog.size().boundedTo(room));
    dialog.layout()->setGeometry(dialog.rect());
    const auto needed = dialog.layout()->totalMinimumSize();
    dialog.resize(dialog.size().expandedTo(needed).boundedTo(room));
    if (needed.boundedTo(room) != needed)
        scroll(dialog);
}

} // namespace dialog_room_detail

void sayTitleOnce(QWidget& dialog)
{
    for (auto* label : dialog.findChildren<QLabel*>(Qt::FindDirectChildrenOnly))
        if (!label->text().isEmpty() && label->text() == dialog.windowTitle())
            label->hide();
}

void fitInto(QWidget& dialog, const QRect& room)
{
    constexpr int besideButtons = 40;
    for (auto* buttons : dialog.findChildren<QDialogButtonBox*>())
        if (buttons->minimumSizeHint().width() + besideButtons > room.width())
            buttons->setOrientation(Qt::Vertical);
    const bool sizesItself = qobject_cast<QMessageBox*>(&dialog) || !dialog.layout();
    if (const auto* area = dialog.findChild<QScrollArea*>(dialog_room_detail::scrolled)) // There may be more space now.
        dialog.resize(QSize(dialog.width(), area->widget()->minimumSizeHint().height()).boundedTo(room.size()));
    else if (!sizesItself &&
        (dialog.size().boundedTo(room.size()) != dialog.size() ||
            dialog.layout()->totalMinimumSize().height() > dialog.height()))
        dialog_room_detail::reshape(dialog, room.size());
    if (auto place = dialog.geometry(); !room.contains(place)) {
        place.moveCenter(room.center());
        dialog.setGeometry(place);
    }
}

} // namespace halab::app
