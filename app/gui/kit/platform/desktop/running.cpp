#include "gui/kit/platform/running.h"

#include "common/data_folder.h"

#include <QApplication>
#include <QDirIterator>
#include <QFontDatabase>
#include <QWidget>

namespace halab::app {

bool hasDisplay()
{
    const auto isSet = [](const char* name) { return !qEnvironmentVariableIsEmpty(name); };
    return isSet("DISPLAY") || isSet("WAYLAND_DISPLAY") || isSet("QT_QPA_PLATFORM");
}

std::unique_ptr<QApplication> makeApplication()
{
    static int argc = 1;
    static char name[] = "halab";
    static char* argv[] = {name, nullptr};
    auto application = std::make_unique<QApplication>(argc, argv);
    if (const auto folder = QString::fromStdString(fontsFolder()); !folder.isEmpty())
        for (QDirIterator fonts(folder, QDir::Files); fonts.hasNext();)
            QFontDatabase::addApplicationFont(fonts.next());
    return application;
}

void askBeforeLeaving(const std::function<bool()>& /*hasWork*/) { } // the window asks in its close event instead

void showMainWindow(QWidget& window) { window.show(); }

int runApplication(std::unique_ptr<QApplication> application, std::unique_ptr<QWidget> window)
{
    const int code = QApplication::exec();
    window.reset();
    application.reset();
    return code;
}

} // namespace halab::app
