#include "gui/kit/platform/browser/page_integration.h"

#include "gui/kit/theme/theme.h"

#include <QApplication>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMenu>

#include <emscripten.h>

/// Applies the CSS `rules` to the window frames, which are in the shadow DOM of Qt's screen.
// clang-format off
EM_JS(void, halab_dress_frames, (const char* rules), {
    const root = document.getElementById("qt-shadow-container").shadowRoot;
    let style = root.getElementById("frames");
    if (!style) {
        style = root.appendChild(Object.assign(document.createElement("style"), {id : "frames"}));
        document.fonts.add(new FontFace("HA Lab", FS.readFile("/fonts/Inter-SemiBold.otf")));
    }
    style.textContent = UTF8ToString(rules);
});

EM_JS(void, halab_leave_zoom, (), {
    window.addEventListener("keydown", (event) => {
        const isZoom = ["+", "=", "-", "_", "0"].includes(event.key) || ["Digit0", "Numpad0"].includes(event.code) && event.key !== "Insert";
        if (isZoom && (event.ctrlKey || event.metaKey) && !event.altKey)
            event.stopImmediatePropagation();
    }, true);
});
// clang-format on

namespace halab::app {

namespace {

/// Filters input method events. While a menu is open, a typed character is sent to the menu as a key press. Otherwise,
/// events for read-only widgets are dropped.
class TextInputFilter : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() != QEvent::InputMethod)
            return false;
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        if (!menu)
            return watched->property("readOnly").toBool();
        if (const auto text = static_cast<QInputMethodEvent*>(event)->commitString(); text.size() == 1) {
            QKeyEvent press(QEvent::KeyPress, text.front().toUpper().unicode(), Qt::NoModifier, text);
            QCoreApplication::sendEvent(menu, &press);
        }
        return true;
    }
};

} // namespace

void styleDialogFrames()
{
    const auto& theme = Theme::instance();
    const auto rules = QStringLiteral(
        ".qt-window.has-border { background: %1; border-color: %1; border-radius: 8px; outline: 1px solid %2; }"
        ".qt-window > .title-bar { height: auto; padding: 8px 6px 0 12px; color: %3; }"
        ".qt-window .title-bar .window-name { font: %4px/1.6 'HA Lab', system-ui, sans-serif; text-overflow: ellipsis; "
        "}"
        ".title-bar > :first-child { display: none !important; }"
        ".title-bar .action-button { flex: none; width: 28px; height: 28px; filter: invert(%5); }")
                           .arg(theme.colors().window.name(), theme.colors().muted.name(), theme.colors().text.name())
                           .arg(Theme::letter() * 1.15)
                           .arg(int(theme.isDark()));
    halab_dress_frames(qUtf8Printable(rules));
}

void leaveZoomToBrowser() { halab_leave_zoom(); }

void installTextInputFilter() { qApp->installEventFilter(new TextInputFilter(qApp)); }

} // namespace halab::app
