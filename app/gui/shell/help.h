#pragma once

class QWidget;

namespace halab::app {

class LabOpener;
class WindowPages;

/// F1: where one is, in words.
void showWhere(const WindowPages& pages, const LabOpener& labs);
void showKeys(QWidget* window);
void showAboutQt(QWidget* window);

} // namespace halab::app
