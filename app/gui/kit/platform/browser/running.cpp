#include "gui/kit/platform/running.h"

#include "gui/kit/platform/browser/new_windows.h"
#include "gui/kit/platform/browser/page_integration.h"
#include "gui/kit/platform/browser/pasting.h"

#include <QApplication>
#include <QDirIterator>
#include <QFontDatabase>
#include <QWidget>

#include <emscripten.h>
#include <utility>

/// Makes the browser ask for confirmation if the tab is closed or reloaded with unsaved work. The beforeunload handler
/// must decide synchronously.
// clang-format off
EM_JS(void, halab_ask_before_leaving, (), {
    window.addEventListener("beforeunload", (event) => {
        if (_halab_has_work())
            event.preventDefault();
    });
});
// clang-format on

namespace halab::app {

namespace {

/// Returns the stored callback that reports whether leaving the page would lose work.
std::function<bool()>& unsavedWorkCallback()
{
    static std::function<bool()> callback;
    return callback;
}

} // namespace

bool hasDisplay() { return true; }

/// Creates the application, loads the font files that the web page provides in /fonts, and installs the
/// browser-specific event handlers.
std::unique_ptr<QApplication> makeApplication()
{
    static int argc = 1;
    static char name[] = "halab";
    static char* argv[] = {name, nullptr};
    auto application = std::make_unique<QApplication>(argc, argv);
    for (QDirIterator fonts(QStringLiteral("/fonts"), QDir::Files); fonts.hasNext();)
        QFontDatabase::addApplicationFont(fonts.next());
    application->installEventFilter(new NewWindowFilter(application.get()));
    installPasteHandler();
    leaveZoomToBrowser();
    installTextInputFilter();
    return application;
}

void quitOnSignals() { }

void askBeforeLeaving(const std::function<bool()>& hasWork)
{
    if (!std::exchange(unsavedWorkCallback(), hasWork))
        halab_ask_before_leaving();
}

/// Shows the main window, frameless and filling the tab. The window must be shown only once. After it is hidden and
/// shown again, Qt no longer treats it as active, and it receives no key events.
void showMainWindow(QWidget& window)
{
    window.setWindowFlag(Qt::FramelessWindowHint); // the tab has a title already
    window.showMaximized();
}

/// Returns 0 immediately, because the browser's event loop keeps the application running after main() returns. Leaks
/// `application` and `window` on purpose, so that they outlive main().
int runApplication(std::unique_ptr<QApplication> application, std::unique_ptr<QWidget> window)
{
    static_cast<void>(window.release());
    static_cast<void>(application.release());
    return 0;
}

} // namespace halab::app

/// Called from JavaScript before the page unloads. Returns 1 if there is unsaved work.
extern "C" EMSCRIPTEN_KEEPALIVE int halab_has_work()
{
    const auto& hasWork = halab::app::unsavedWorkCallback();
    return hasWork && hasWork() ? 1 : 0;
}
