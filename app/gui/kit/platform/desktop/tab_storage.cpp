#include "gui/kit/platform/tab_storage.h"

#include <QHash>

namespace halab::app {

namespace tab_storage_detail {

QHash<QString, QString>& texts()
{
    static QHash<QString, QString> all;
    return all;
}

} // namespace tab_storage_detail

QString keptInTab(const QString& key) { return tab_storage_detail::texts().value(key); }

/// Always stores the text, since a desktop window is never reloaded. Returns false only if the text exceeds the size
/// limit of a browser tab.
bool keepInTab(const QString& key, const QString& text)
{
    tab_storage_detail::texts().insert(key, text);
    return text.size() <= keptInTabMax;
}

} // namespace halab::app
