#include "gui/kit/platform/browser/pasting.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QKeyEvent>
#include <QWidget>

#include <emscripten.h>

/// Installs the page's paste handler, which passes pasted text to C++ through the file at `path`. The handler disables
/// execCommand during the paste, because Qt would otherwise copy the text back to the browser's clipboard.
// clang-format off
EM_JS(void, halab_take_pasted, (const char* path), {
    const file = UTF8ToString(path);
    window.addEventListener("paste", (event) => {
        const text = event.clipboardData ? event.clipboardData.getData("text/plain") : "";
        if (!text)
            return;
        event.preventDefault();
        event.stopImmediatePropagation();
        FS.writeFile(file, text);
        document.execCommand = () => true;
        _halab_pasted();
        delete document.execCommand;
    }, true);
});
// clang-format on

namespace halab::app {

namespace {

/// The file through which JavaScript passes pasted text.
constexpr char path[] = "/tmp/pasted";

} // namespace

void installPasteHandler() { halab_take_pasted(path); }

} // namespace halab::app

/// Called from JavaScript on a paste. Puts the text on Qt's clipboard and sends Ctrl+V to the focused widget.
extern "C" EMSCRIPTEN_KEEPALIVE void halab_pasted()
{
    QFile file(QString::fromLatin1(halab::app::path));
    if (!file.open(QIODevice::ReadOnly))
        return;
    QGuiApplication::clipboard()->setText(QString::fromUtf8(file.readAll()));
    file.remove();
    QKeyEvent paste(QEvent::KeyPress, Qt::Key_V, Qt::ControlModifier);
    if (auto* focus = QApplication::focusWidget())
        QCoreApplication::sendEvent(focus, &paste);
}
