#include "gui/shell/storage_strip.h"

#include <QPointer>
#include <QPushButton>

namespace halab::app {

StorageStrip::StorageStrip(QWidget* parent)
    : NoticeStrip(QStringLiteral("storageTrouble"), parent)
{
    connect(addButton(QStringLiteral("saveProgress"), tr("Save progress…")), &QPushButton::clicked, this,
        &StorageStrip::saveProgressRequested);
    connect(addButton(QStringLiteral("storageDismiss"), tr("Dismiss")), &QPushButton::clicked, this, &QWidget::hide);
    setStorageErrorHandler([strip = QPointer(this)](BrowserStorageError error) {
        if (strip)
            strip->showWarning(error);
    });
}

void StorageStrip::showWarning(BrowserStorageError error)
{
    const auto message = error == BrowserStorageError::Denied
        ? tr("This browser blocks HA Lab's storage. Your work can be lost when you close or reload this tab.")
        : tr("This browser could not store your last change. Its storage may be full.");
    showText(message + u' ' + tr("To keep your points, choose File, Save progress."), QStringLiteral("pending"));
    announce();
}

} // namespace halab::app
