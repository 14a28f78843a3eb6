#include "gui/kit/platform/browser/pasting.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QKeyEvent>
#include <QWidget>

#include <emscripten.h>

/// The text comes in a file. Qt copies what its clipboard is given to the browser's, which has it already.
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

namespace pasting_detail {

constexpr char path[] = "/tmp/pasted";

} // namespace pasting_detail

void takePastedText() { halab_take_pasted(pasting_detail::path); }

} // namespace halab::app

extern "C" EMSCRIPTEN_KEEPALIVE void halab_pasted()
{
    QFile file(QString::fromLatin1(halab::app::pasting_detail::path));
    if (!file.open(QIODevice::ReadOnly))
        return;
    QGuiApplication::clipboard()->setText(QString::fromUtf8(file.readAll()));
    file.remove();
    QKeyEvent paste(QEvent::KeyPress, Qt::Key_V, Qt::ControlModifier);
    if (auto* focus = QApplication::focusWidget())
        QCoreApplication::sendEvent(focus, &paste);
}
