#include "gui/shell/storage_strip.h"

#include <QPointer>
#include <QPushButton>

namespace halab::app {

StorageStrip::StorageStrip(QWidget* parent)
    : Strip(QStringLiteral("storageTrouble"), parent)
{
    connect(addButton(QStringLiteral("saveProgress"), tr("Save progress…")), &QPushButton::clicked, this,
        &StorageStrip::saveWanted);
    connect(addButton(QStringLiteral("storageDismiss"), tr("Dismiss")), &QPushButton::clicked, this, &QWidget::hide);
    watchStorage([strip = QPointer(this)](StorageTrouble trouble) {
        if (strip)
            strip->tell(trouble);
    });
}

void StorageStrip::tell(StorageTrouble trouble)
{
    const auto what = trouble == StorageTrouble::Denied
        ? tr("This browser blocks HA Lab's storage. Your work can be lost when you close or reload this tab.")
        : tr("This browser could not store your last change. Its storage may be full.");
    showText(what + u' ' + tr("To keep your points, choose File, Save progress."), QStringLiteral("pending"));
    announce();
}

} // namespace halab::app
