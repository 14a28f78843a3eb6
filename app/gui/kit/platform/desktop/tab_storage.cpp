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

/// A window is never loaded again, so it loses only what no tab would keep.
bool keepInTab(const QString& key, const QString& text)
{
    tab_storage_detail::texts().insert(key, text);
    return text.size() <= keptInTabMax;
}

} // namespace halab::app
