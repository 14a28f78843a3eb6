#include "window/storage_strip.h"

#include "theme/theme.h"
#include "widgets/wrap_label.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPointer>
#include <QPushButton>

namespace halab::app {

StorageStrip::StorageStrip(QWidget* parent)
    : QFrame(parent)
    , m_parts(new QHBoxLayout(this))
    , m_text(new WrapLabel(this))
{
    setObjectName(QStringLiteral("topBar"));
    m_text->setObjectName(QStringLiteral("storageTrouble"));
    m_text->setProperty("role", "pending");
    auto* save = new QPushButton(tr("Save progress…"), this);
    save->setObjectName(QStringLiteral("saveProgress"));
    auto* read = new QPushButton(tr("Dismiss"), this);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(save);
    buttons->addWidget(read);
    m_parts->setContentsMargins(14, 5, 14, 5);
    m_parts->addWidget(m_text, 1);
    m_parts->addLayout(buttons);
    connect(save, &QPushButton::clicked, this, &StorageStrip::saveWanted);
    connect(read, &QPushButton::clicked, this, &QWidget::hide);
    hide();
    watchStorage([strip = QPointer(this)](StorageTrouble trouble) {
        if (strip)
            strip->tell(trouble);
    });
}

void StorageStrip::tell(StorageTrouble trouble)
{
    const auto what = trouble == StorageTrouble::Denied
        ? tr("This browser blocks HA Lab's storage. What you do here can be lost when you close or reload this tab.")
        : tr("This browser could not store your last change. Its storage may be full.");
    m_text->setText(what + u' ' + tr("To keep your points, choose File, Save progress."));
    show();
    QAccessibleEvent told(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&told);
}

void StorageStrip::resizeEvent(QResizeEvent* event)
{
    constexpr double besideFrom = 55; // letters
    QFrame::resizeEvent(event);
    m_parts->setDirection(width() >= besideFrom * Theme::letter() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace halab::app
