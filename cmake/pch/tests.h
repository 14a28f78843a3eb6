#pragma once

// Precompiled header of the tests that need no display. The tests of labs and deployments combine it with labs.h.

#include "core.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
