#pragma once

#include <QWidget>

#include <string>

namespace halab::app {

/// Shows shell commands, with a button that copies them.
class CommandRow : public QWidget {
    Q_OBJECT

public:
    CommandRow(const std::string& command, QWidget* parent);
};

} // namespace halab::app
