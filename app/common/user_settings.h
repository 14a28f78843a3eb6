#pragma once

#include <QCoreApplication>
#include <QSettings>

namespace halab::app {

/// The settings of the window, also for the command line, which has not named itself to Qt.
inline QSettings userSettings()
{
    const auto name = QStringLiteral("halab");
    return QCoreApplication::organizationName().isEmpty() ? QSettings(name, name) : QSettings();
}

} // namespace halab::app
