#pragma once

#include <QString>

namespace halab::app {

/// Of the page that this program is, without its ? and its #. Empty on a desktop.
QString ownAddress();

} // namespace halab::app
